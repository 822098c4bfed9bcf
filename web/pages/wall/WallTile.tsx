import type { ReactNode } from 'react';
import { StatusShape, TONES, ourShape } from '../../components/StatusShape.tsx';
import { FittingText } from './FittingText.tsx';
import { type MemberGrid, SMALL } from './wall-grid.ts';
import { type MemberShape, type WallMember, troubleWords } from './wall-members.ts';
import { shortName } from './wall-names.ts';
import { NUMBER_KINDS, type NumberKind, type WallNumber } from './wall-numbers.ts';

type WallTileProps = {
  member: WallMember;
  grid: MemberGrid;
  /** The metrics that at least one member reports. */
  kinds: readonly NumberKind[];
  domain: string;
};

const FORMS = {
  heat: 'items-center justify-center',
  line: 'items-center gap-[0.35em] rounded-sm px-[0.5em] leading-[1.15]',
  pair: 'flex-col justify-center rounded-md px-[0.5em] leading-[1.15]',
  tile: 'flex-col justify-center gap-[0.3em] rounded-md px-[0.5em]',
} as const;

/** Renders a member in the grid's layout. Only members with problems get a background color. */
export function WallTile({
  member,
  grid: { form, numbers, perRow, tells, fontPx, unitPx },
  kinds,
  domain,
}: WallTileProps) {
  const { name, status, seen, seenState, mark, trouble, worse } = member;
  const late = mark === null ? '' : '; changed recently';
  const witness = seenState === 'unknown' ? seen : `probe: ${seen}`;
  const texts = [shortName(name, domain)];
  const words = trouble > 0 ? [...troubleWords(member), ''] : [status];
  return (
    <li
      // The key restarts the highlight animation when the member changes again.
      key={mark?.changedAtMs}
      // Outlines a member that has just developed a problem.
      data-mark={trouble > 0 && mark?.kind === 'fresh' ? 'fresh' : undefined}
      aria-label={`${name}: ${status}; ${witness}${late}`}
      className={`flex min-w-0 overflow-hidden whitespace-nowrap ${FORMS[form]} ${lookOf(worse, form === 'heat')}`}
    >
      {form === 'heat' && (
        <StatusShape {...worse} className={worse.shape === 'online' ? 'size-[0.8em]' : 'size-[1.3em]'} />
      )}
      {form === 'line' && (
        <>
          <StatusShape {...worse} className="size-[0.7em]" />
          <span style={tells && trouble > 0 ? { fontSize: `${unitPx / fontPx}em` } : {}} className="min-w-0">
            <FittingText texts={texts} className={worse.shape === 'online' ? '' : 'font-semibold'} />
            {tells && trouble > 0 && <FittingText texts={words} />}
          </span>
        </>
      )}
      {(form === 'pair' || form === 'tile') && (
        <p className="flex items-center gap-[0.4em]">
          <StatusShape {...(form === 'pair' ? worse : member.lxd)} className="size-[0.8em]" />
          <FittingText texts={texts} className="font-semibold" />
        </p>
      )}
      {form === 'pair' && (
        <Small em={SMALL.pair}>
          <FittingText texts={words} />
        </Small>
      )}
      {form === 'tile' && <Witnesses member={member} beside={perRow === NUMBER_KINDS.length} />}
      {numbers > 0 && <Numbers numbers={member.numbers} kinds={kinds.slice(0, numbers)} perRow={perRow} />}
    </li>
  );
}

function lookOf({ shape, past }: MemberShape, heat: boolean): string {
  // Stale data gets a muted style, so that it never stands out more than it did when live.
  if (past) return 'border border-edge border-dashed bg-surface';
  if (shape === 'online') return heat ? 'bg-surface' : 'border border-line bg-surface';
  if (shape === 'offline') return `${TONES[shape]} loud border-2 border-(--glow)`;
  return `${TONES[shape]} tint-tone border-2 border-(--glow) ${heat ? '[--tint:24%]' : '[--tint:14%]'}`;
}

/** `em` is relative to the font size of the member name. */
function Small({ em = SMALL.tile, children }: { em?: number; children: ReactNode }) {
  return (
    <p style={{ fontSize: `${em}em` }} className="flex items-baseline gap-[0.45em]">
      {children}
    </p>
  );
}

type WitnessesProps = { member: WallMember; beside: boolean };

/** Shows the reported status and the probe result as separate values, side by side or stacked. */
function Witnesses({ member, beside }: WitnessesProps) {
  const { status, word, answer, seen, seenState, slow, leader } = member;
  return (
    <div className={`flex gap-[0.3em] ${beside ? 'justify-between' : 'flex-col'}`}>
      <Small>
        <FittingText texts={[status, word]} />
      </Small>
      <Small>
        <StatusShape
          shape={ourShape({ state: seenState, word: seen, slow })}
          className="size-[0.6em] self-center"
        />
        <FittingText texts={[answer, seen]} className="text-soft" />
        {leader && <span className="ml-auto text-soft">leader</span>}
      </Small>
    </div>
  );
}

/** Matches the threshold at which the verdict reports a resource as nearly full. */
const NEARLY_ALL = 0.9;

type NumbersProps = { numbers: readonly WallNumber[]; kinds: readonly NumberKind[]; perRow: number };

/** Shows each metric in a fixed position, with a utilization bar. */
function Numbers({ numbers, kinds, perRow }: NumbersProps) {
  return (
    <div
      style={{
        fontSize: `${SMALL.tile}em`,
        gap: '0.25em 0.7em',
        gridTemplateColumns: `repeat(${perRow}, minmax(0, 1fr))`,
      }}
      className="grid"
    >
      {kinds.map((kind) => {
        const { value = '–', part = null } = numbers.find((each) => each.kind === kind) ?? {};
        const full = part !== null && part >= NEARLY_ALL;
        return (
          <p key={kind} className="flex flex-col">
            <span className="flex justify-between gap-[0.3em]">
              {kind !== 'running' && <span className="text-soft">{kind}</span>}
              <span className={full ? 'font-semibold text-attention' : ''}>{value}</span>
              {kind === 'running' && <span className="mr-auto text-soft">{kind}</span>}
            </span>
            <span
              aria-hidden="true"
              className={`h-[0.16em] ${kind === 'running' ? '' : 'overflow-hidden bg-line forced-color-adjust-none'}`}
            >
              {part !== null && (
                <span
                  style={{ width: `${Math.min(1, part) * 100}%` }}
                  className={`block h-full ${full ? 'bg-attention-glow' : 'bg-faint'}`}
                />
              )}
            </span>
          </p>
        );
      })}
    </div>
  );
}
