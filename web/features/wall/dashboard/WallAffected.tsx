import { affectedLists } from '~domain/briefing/affected-instances.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { InstanceGroup } from '~wire/account.ts';
import { StatusShape } from '../../../core/components/StatusShape.tsx';
import { formatCount } from '../../../lib/text/units.ts';
import { FittingText } from '../text/FittingText.tsx';

/** A column is as wide as the longest name, within these limits. */
const COLUMN_LETTERS = { min: 12, max: 48 } as const;
const LETTER_EM = 0.56;

type WallAffectedProps = {
  groups: readonly InstanceGroup[];
  /** The number of characters that the lists share. */
  budget: number;
};

/** Names the instances that a problem affects, and counts those that exceed the budget. */
export function WallAffected({ groups, budget }: WallAffectedProps) {
  const lists = affectedLists(groups);
  return lists.map(({ state, label, instances, total }) => {
    const names = instances.map(qualifiedName);
    const longest = Math.max(COLUMN_LETTERS.min, ...names.map(({ length }) => length));
    const letters = Math.min(longest, COLUMN_LETTERS.max);
    const cells = Math.max(2, Math.floor(budget / lists.length / letters));
    const shown = names.slice(0, total > cells ? cells - 1 : cells);
    const isRunningAgain = state === 'moved' || state === 'restarted';
    return (
      <div key={state} role="group" aria-label={label} className="mt-[min(1em,4cqh)]">
        <p className="flex items-center gap-[0.4em]">
          {(isRunningAgain || state === 'down') && (
            <StatusShape shape={isRunningAgain ? 'online' : 'offline'} className="size-[0.8em]" />
          )}
          {label}
        </p>
        <div
          style={{
            gridTemplateColumns: `repeat(auto-fill, minmax(min(100%, ${letters * LETTER_EM}em), 1fr))`,
          }}
          className={`grid gap-x-[0.8em] leading-[1.45] ${isRunningAgain ? '' : 'text-[1.35em] font-semibold'}`}
        >
          {shown.map((name) => (
            <FittingText key={name} texts={[name]} />
          ))}
          {total > shown.length && (
            <p className="font-normal">
              {shown.length > 0 ? `and ${formatCount(total - shown.length)} more` : formatCount(total)}
            </p>
          )}
        </div>
      </div>
    );
  });
}
