import { type AffectedList, affectedLists } from '~domain/briefing/affected-instances.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { InstanceGroup } from '~wire/account.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { formatCount } from '#web/lib/text/units.ts';
import { FittingText } from '../text/FittingText.tsx';
import { MoreInstances } from '../text/MoreInstances.tsx';

/** A column is as wide as the longest name, within these limits. */
const COLUMN_LETTERS = { min: 12, max: 48 } as const;
const LETTER_EM = 0.56;

/** The rows that the lists share, and the letters that fit in one. */
export type ListRoom = { rows: number; letters: number };

/** Names the instances that a problem affects. If the names do not fit, it counts them by project. */
export function WallAffected({ groups, rows, letters }: { groups: readonly InstanceGroup[] } & ListRoom) {
  const lists = affectedLists(groups);
  // Each further list needs a row for its label.
  const room = { rows: Math.max(1, Math.floor((rows + 1) / lists.length) - 1), letters };
  return lists.map((list) => {
    const { state, label } = list;
    const isRunningAgain = state === 'moved' || state === 'restarted';
    return (
      <div key={state} role="group" aria-label={label} className="mt-[min(1em,4cqh)]">
        <p className="flex items-center gap-[0.4em]">
          {(isRunningAgain || state === 'down') && (
            <StatusShape shape={isRunningAgain ? 'online' : 'offline'} className="size-[0.8em]" />
          )}
          {label}
        </p>
        <div className={`leading-[1.45] ${isRunningAgain ? '' : 'text-[1.35em] font-semibold'}`}>
          <Instances list={list} room={room} />
        </div>
      </div>
    );
  });
}

function Instances({ list, room }: { list: AffectedList; room: ListRoom }) {
  const { instances, total, projects } = list;
  const names = instances.map(qualifiedName);
  const longest = Math.max(COLUMN_LETTERS.min, ...names.map(({ length }) => length));
  const letters = Math.min(longest, COLUMN_LETTERS.max);
  const cells = room.rows * Math.max(1, Math.floor(room.letters / (letters + 1)));
  if (total > cells && projects.length > 1) return <Projects list={list} rows={room.rows} />;
  const shown = names.slice(0, total > cells ? cells - 1 : cells);
  return (
    <div
      style={{ gridTemplateColumns: `repeat(auto-fill, minmax(min(100%, ${letters * LETTER_EM}em), 1fr))` }}
      className="grid gap-x-[0.6em]"
    >
      {shown.map((name) => (
        <FittingText key={name} texts={[name]} />
      ))}
      {total > shown.length && (
        <p className="font-normal">
          {shown.length > 0 ? <MoreInstances count={total - shown.length} /> : formatCount(total)}
        </p>
      )}
    </div>
  );
}

function Projects({ list: { projects, total }, rows }: { list: AffectedList; rows: number }) {
  const shown = projects.slice(0, projects.length > rows ? rows - 1 : rows);
  const rest = shown.reduce((left, { count }) => left - count, total);
  const others = projects.length - shown.length;
  return (
    <dl className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-[0.6em]">
      {shown.map(({ project, count }) => (
        <div key={project} className="contents">
          <dt className="text-right">{formatCount(count)}</dt>
          <dd>
            <FittingText texts={[project]} />
          </dd>
        </div>
      ))}
      {rest > 0 && (
        <div className="contents font-normal">
          <dt className="text-right">{formatCount(rest)}</dt>
          <dd>
            {others === 0
              ? `more ${rest === 1 ? 'instance' : 'instances'}`
              : `in ${formatCount(others)} ${shown.length > 0 ? 'other ' : ''}projects`}
          </dd>
        </div>
      )}
    </dl>
  );
}
