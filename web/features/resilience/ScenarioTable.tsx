import { type ReactNode, useState } from 'react';
import { isListedByProject } from '~domain/account/instance-groups.ts';
import { totalOf } from '~domain/instances/instance-lists.ts';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { FailureOutcome, FailureScenario } from '~features/resilience/wire/resilience.ts';
import type { ProjectCount } from '~wire/account.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Button } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { ScenarioImpact } from './ScenarioImpact.tsx';
import { downCountOf } from './severity.ts';

const HEADS = ['Member', 'Database', 'Stay down', 'Restart elsewhere', 'Memory afterward'];
const ROW = 'grid gap-x-4 gap-y-1 px-5 py-1.5 md:grid-cols-[3fr_2fr_5fr_5fr_2.5fr] md:items-center';

type ScenarioTableProps = {
  label: string;
  scenarios: readonly FailureScenario[];
  control?: (scenario: FailureScenario) => ReactNode;
  /** Set if the table continues another one. */
  hidesHead?: boolean;
};

/** One row for each failure. If healing is unknown, a row shows the outcome without it. */
export const ScenarioTable = ({ label, scenarios, control, hidesHead = false }: ScenarioTableProps) => (
  <div role="table" aria-label={label}>
    <div role="row" className={`${ROW} text-sm text-faint ${hidesHead ? 'sr-only' : 'max-md:sr-only'}`}>
      {HEADS.map((head) => (
        <span key={head} role="columnheader">
          {head}
        </span>
      ))}
    </div>
    {scenarios.map((scenario) => (
      <ScenarioRow key={`${scenario.kind} ${scenario.name}`} scenario={scenario}>
        {control?.(scenario)}
      </ScenarioRow>
    ))}
  </div>
);

function databaseOf({ quorum, outcomes: [outcome] }: FailureScenario): [StatusShapeKind, string] {
  if (quorum.state === 'lost') return ['offline', 'Stops'];
  if (outcome?.leaderCrash)
    return outcome.leaderCrash.losesQuorum
      ? ['offline', 'Healing can stop it']
      : ['attention', 'The leader can crash'];
  if (quorum.doubtful !== undefined) return ['attention', 'At risk'];
  return quorum.state === 'holds' ? ['online', 'Works'] : ['unknown', 'Unknown'];
}

function ScenarioRow({ scenario, children }: { scenario: FailureScenario; children: ReactNode }) {
  const [isOpen, setIsOpen] = useState(false);
  const { kind, name, members, summary, outcomes } = scenario;
  const outcome = outcomes.at(-1);
  const [shape, database] = databaseOf(scenario);
  const overload = outcome?.overloads[0];
  return (
    <div role="rowgroup" className="border-t border-line">
      <div role="row" className={ROW}>
        <div role="rowheader" className="flex min-w-0 items-center">
          {children}
          <Button
            look="ghost"
            aria-expanded={isOpen}
            onClick={() => setIsOpen(!isOpen)}
            className="min-h-7 min-w-0 font-semibold"
          >
            <span aria-hidden="true" className="one-line">
              <UntrustedText text={kind === 'selection' ? members.join(', ') : name} />
            </span>
            <UntrustedText text={summary} className="sr-only" full />
            <Icon name="chevron" className={`size-3.5 shrink-0 text-faint ${isOpen ? 'rotate-180' : ''}`} />
          </Button>
        </div>
        <Cell label="Database">
          <Marked shape={shape} text={database} />
        </Cell>
        <Cell label="Stay down">
          <Names
            shape="offline"
            names={outcome?.examples.staysDown}
            projects={outcome?.byProject?.staysDown}
            count={downCountOf(scenario)}
          />
          {outcome !== undefined && outcome.unknown > 0 && (
            <Marked shape="unknown" text={`${outcome.unknown} unknown`} />
          )}
        </Cell>
        <Cell label="Restart elsewhere">
          <Names
            shape="online"
            names={outcome?.examples.restarts}
            projects={outcome?.byProject?.restarts}
            count={outcome?.restarts}
          />
        </Cell>
        <Cell label="Memory">
          {overload === undefined ? (
            <span className="text-faint">{outcome === undefined ? 'Unknown' : 'No overload found'}</span>
          ) : (
            <Marked
              shape="attention"
              text={`${overload.isCertain ? 'Full' : 'May be full'} on ${overload.member}`}
            />
          )}
        </Cell>
      </div>
      {isOpen && (
        <div role="row">
          <div role="cell" aria-colspan={HEADS.length}>
            <ScenarioImpact members={members} />
          </div>
        </div>
      )}
    </div>
  );
}

/** A phone has no column headers, so each cell has a label there. */
const Cell = ({ label, children }: { label: string; children: ReactNode }) => (
  <div role="cell" className="flex min-w-0 flex-wrap items-center gap-x-3">
    <span aria-hidden="true" className="text-sm text-faint md:hidden">
      {label}
    </span>
    {children}
  </div>
);

const Marked = ({ shape, text }: { shape: StatusShapeKind; text: string }) => (
  <span className="flex max-w-full items-center gap-1.5">
    <StatusShape shape={shape} className="size-3" />
    <UntrustedText text={text} className="one-line" />
  </span>
);

type NamesProps = {
  shape: StatusShapeKind;
  names: FailureOutcome['examples']['restarts'] | undefined;
  projects: readonly ProjectCount[] | undefined;
  count: number | undefined;
};

function Names({ shape, names = [], projects = [], count }: NamesProps) {
  if (!count) return <span className="text-faint">{count === 0 ? 'None' : 'Unknown'}</span>;
  const largest = isListedByProject({ total: count, projects }) ? projects.slice(0, names.length) : null;
  const texts = largest?.map((each) => `${each.count} in ${each.project}`) ?? names.map(qualifiedName);
  const more = count - (largest === null ? names.length : totalOf(largest));
  return (
    <>
      {texts.map((text) => (
        <Marked key={text} shape={shape} text={text} />
      ))}
      {more > 0 && <span className="text-soft">+{more}</span>}
    </>
  );
}
