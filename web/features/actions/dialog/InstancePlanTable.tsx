import { useState } from 'react';
import { nameList } from '~domain/problems/phrases.ts';
import { INSTANCE_OUTCOMES, type InstanceOutcome, type InstancePlan } from '~wire/instance-plan.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { OutcomeLabel } from './OutcomeLabel.tsx';

const INITIAL_ROWS = 50;
/** Shorter tables are read at a glance and need no filter. */
const MIN_ROWS_FOR_FILTER = 7;
const MAX_TARGET_NAMES = 4;

const COLUMNS = [
  { header: 'Name', width: 'w-[17%]' },
  { header: 'Project', width: 'w-[11%]' },
  { header: 'Outcome', width: 'w-36' },
  { header: 'Target', width: 'w-[19%]' },
  { header: 'Reason', width: '' },
];

/**
 * Shows how an action will affect each instance. `plans` must be sorted by outcome, worst first. On narrow
 * screens, the cells of a row are stacked.
 */
export function InstancePlanTable({ plans }: { plans: readonly InstancePlan[] }) {
  const [selected, setSelected] = useState<InstanceOutcome | null>(null);
  const [showsAll, setShowsAll] = useState(false);
  // Reset the filter when the rows change, so that it cannot hide rows that the user has not seen yet.
  const rowsKey = plans.map(({ project, name, outcome }) => `${project}/${name}:${outcome}`).join();
  const [filteredKey, setFilteredKey] = useState(rowsKey);
  if (filteredKey !== rowsKey) {
    setFilteredKey(rowsKey);
    setSelected(null);
  }
  const matching = plans.filter(({ outcome }) => selected === null || outcome === selected);
  const rows = showsAll ? matching : matching.slice(0, INITIAL_ROWS);
  return (
    <>
      {plans.length >= MIN_ROWS_FOR_FILTER && (
        <OutcomeFilter plans={plans} selected={selected} onSelect={setSelected} />
      )}
      {/* Focusable, so that the keyboard can scroll the dialog when it has no other control. */}
      <div role="group" aria-label="Affected instances" tabIndex={0} className="-mx-5 -outline-offset-2">
        <table aria-label="Instances" className="w-full table-fixed text-left max-md:block">
          <thead className="-top-4 bg-sunken text-sm text-faint max-md:sr-only md:sticky">
            <tr>
              {COLUMNS.map(({ header, width }) => (
                <th
                  key={header}
                  scope="col"
                  className={`px-2 py-1 font-normal first:pl-5 last:pr-5 ${width}`}
                >
                  {header}
                </th>
              ))}
            </tr>
          </thead>
          <tbody className="max-md:block">
            {rows.map((plan) => (
              <PlanRow key={`${plan.project}/${plan.name}`} plan={plan} />
            ))}
          </tbody>
        </table>
        {rows.length < matching.length && (
          <Button
            look="link"
            onClick={() => setShowsAll(true)}
            className="mx-5 mt-2 underline underline-offset-3"
          >
            Show all {formatCount(matching.length)} instances
          </Button>
        )}
      </div>
    </>
  );
}

type OutcomeFilterProps = {
  plans: readonly InstancePlan[];
  selected: InstanceOutcome | null;
  onSelect(outcome: InstanceOutcome | null): void;
};

function OutcomeFilter({ plans, selected, onSelect }: OutcomeFilterProps) {
  return (
    <div role="group" aria-label="Filter by outcome" className="flex flex-wrap gap-1.5">
      <Button look="tool" aria-pressed={selected === null} onClick={() => onSelect(null)}>
        All {formatCount(plans.length)}
      </Button>
      {INSTANCE_OUTCOMES.map((outcome) => {
        const count = plans.filter((plan) => plan.outcome === outcome).length;
        return (
          count > 0 && (
            <Button
              key={outcome}
              look="tool"
              aria-pressed={selected === outcome}
              onClick={() => onSelect(outcome)}
            >
              <OutcomeLabel outcome={outcome} /> {formatCount(count)}
            </Button>
          )
        );
      })}
    </div>
  );
}

function describeTarget({ target, eligible }: InstancePlan): string | null {
  if (target !== null) return target;
  if (eligible.length <= 1) return eligible[0] ?? null;
  return `One of ${nameList(eligible, { max: MAX_TARGET_NAMES })}`;
}

const CELL = 'md:px-2 md:py-1.5';

function PlanRow({ plan }: { plan: InstancePlan }) {
  const target = describeTarget(plan);
  return (
    <tr className="border-t border-line align-top max-md:grid max-md:grid-cols-[minmax(0,1fr)_fit-content(60%)] max-md:gap-x-3 max-md:px-5 max-md:py-2">
      <th scope="row" className={`${CELL} font-medium md:pl-5`}>
        <UntrustedText text={plan.name} />
      </th>
      <td className={`${CELL} text-soft max-md:row-start-2 max-md:text-sm`}>
        <span className="md:hidden">Project </span>
        <UntrustedText text={plan.project} />
      </td>
      <td className={`${CELL} max-md:text-right`}>
        <OutcomeLabel outcome={plan.outcome} />
      </td>
      <td
        title={
          plan.target === null && plan.eligible.length > MAX_TARGET_NAMES
            ? plan.eligible.join(', ')
            : undefined
        }
        className={`${CELL} text-soft max-md:text-right max-md:text-sm`}
      >
        {target === null ? (
          <span className="text-faint max-md:sr-only">–</span>
        ) : (
          <>
            <span aria-hidden="true" className="md:hidden">
              →{' '}
            </span>
            <UntrustedText text={target} />
          </>
        )}
      </td>
      <td className={`${CELL} text-soft max-md:col-span-2 max-md:mt-0.5 max-md:text-sm md:pr-5`}>
        <UntrustedText text={plan.reason} full />
      </td>
    </tr>
  );
}
