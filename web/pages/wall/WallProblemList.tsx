import { StatusShape, TONES } from '../../components/StatusShape.tsx';
import { FittingList } from './FittingList.tsx';
import { FittingText } from './FittingText.tsx';
import { type WallMember, problemLabels } from './wall-members.ts';
import { shortName } from './wall-names.ts';

/** Limits the number of rendered entries. No screen can fit this many. */
const MAX_ENTRIES = 100;

/** Rows grow to two lines if there is room. */
const ROWS = {
  gridTemplateColumns: 'repeat(auto-fit, minmax(min(11em, 100%), 1fr))',
  gridAutoRows: 'minmax(1.4em, 3em)',
  gap: '0.2em',
} as const;

type WallProblemListProps = { members: readonly WallMember[]; domain: string };

/**
 * Lists the members that have problems, worst first, up to the number that fit. Entries use two lines if
 * there is room for all of them.
 */
export function WallProblemList({ members, domain }: WallProblemListProps) {
  const past = members.every(({ worse }) => worse.past);
  return (
    <FittingList
      label="Members with problems"
      count={members.length}
      overflowSuffix={() => (past ? ' had problems' : ' affected')}
      style={ROWS}
      className="grid flex-1"
      entries={members.slice(0, MAX_ENTRIES).map((member) => (
        <li
          key={member.name}
          style={{ containerType: 'size' }}
          className={`${entryClasses(member)} flex items-center gap-[0.5em] rounded-sm border-l-[0.25em] px-[0.5em]`}
        >
          <StatusShape {...member.worse} className="size-[0.9em]" />
          <span className="wall-entry flex min-w-0 flex-1 gap-[0.5em]">
            <FittingText texts={[shortName(member.name, domain)]} className="font-semibold" />
            <FittingText texts={[...problemLabels(member), '']} className="flex-1 text-soft" />
          </span>
        </li>
      ))}
    />
  );
}

function entryClasses({ worse: { shape, past } }: WallMember): string {
  if (past) return 'border-l-edge bg-surface';
  return `${TONES[shape]} ${shape === 'offline' ? 'loud' : 'tint-tone [--tint:14%]'} border-l-(--glow)`;
}
