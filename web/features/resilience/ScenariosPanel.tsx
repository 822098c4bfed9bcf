import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactNode, useState } from 'react';
import { useParams } from 'react-router';
import type { FailureScenario } from '~features/resilience/wire/resilience.ts';
import { DatabaseRolesHelp } from '#web/core/components/DatabaseRolesHelp.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Checkbox } from '#web/ui/Field.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { scenarioQuery } from './api/resilience.ts';
import { Pending } from './Pending.tsx';
import { ScenarioTable } from './ScenarioTable.tsx';
import { worstFirst } from './severity.ts';
import { useSelectedMembers } from './useSelectedMembers.ts';

const INITIAL_ROWS = 20;

type ScenariosPanelProps = { scenarios: readonly FailureScenario[]; instancesReadable: boolean };

export function ScenariosPanel({ scenarios, instancesReadable }: ScenariosPanelProps) {
  const { cluster = '' } = useParams();
  const paths = usePaths();
  const members = scenarios.filter(({ kind }) => kind === 'member');
  const domains = scenarios.filter(({ kind }) => kind === 'domain');
  const { selected, ignored, select, toggle } = useSelectedMembers(members.map(({ name }) => name));
  const tools = members.length > 1 && (
    <div className="ml-auto flex min-h-7 items-center gap-3 text-sm text-soft">
      {selected.length === 0 && 'Select members to fail together'}
      {selected.length === 1 && 'Select another member'}
      {selected.length > 1 && `${selected.length} members selected`}
      {selected.length + ignored.length > 0 && (
        <Button look="tool" onClick={() => select([])}>
          Clear
        </Button>
      )}
    </div>
  );
  return (
    <>
      <Panel title="Member failures" tools={tools}>
        {!instancesReadable && (
          <p className="border-b border-line px-5 py-2 text-soft">
            Rollcall has no instance list, so these predictions cover only quorum.{' '}
            <DocLink page="enrollment#which-token">Check the certificate’s permissions</DocLink>
          </p>
        )}
        {scenarios.some(({ outcomes }) => outcomes.length > 1) && (
          <p className="border-b border-line px-5 py-2 text-soft">
            Rollcall cannot tell whether healing is on. The table assumes that it is off.{' '}
            <DocLink page="resilience#healing">Set it in the configuration</DocLink>
          </p>
        )}
        {members.length === 0 && (
          <EmptyState
            title="No member is known to be up"
            action={<ButtonLink to={paths.cluster(cluster)}>Open the overview</ButtonLink>}
          >
            Failures are predicted only for members that are up.
          </EmptyState>
        )}
        <ScenarioList
          label="If a member fails"
          scenarios={members}
          control={({ name }) =>
            members.length > 1 && (
              <Checkbox
                aria-label={`Select ${name}`}
                checked={selected.includes(name)}
                onChange={() => toggle(name)}
                className="h-7"
              />
            )
          }
        />
        {ignored.length > 0 && (
          <p className="border-t border-line px-5 py-2 text-sm text-soft">
            Left out of the selection because they are down or not in the cluster:{' '}
            <UntrustedText text={ignored.join(', ')} />
          </p>
        )}
        {selected.length > 1 && <JointFailure members={selected} />}
        <div className="flex min-h-7 items-center border-t border-line px-5 print:hidden">
          <DatabaseRolesHelp />
        </div>
      </Panel>
      {domains.length > 0 && (
        <Panel title="Failure domains">
          <ScenarioList label="If a failure domain fails" scenarios={domains} />
        </Panel>
      )}
    </>
  );
}

type ScenarioListProps = {
  label: string;
  scenarios: readonly FailureScenario[];
  control?: (scenario: FailureScenario) => ReactNode;
};

function ScenarioList({ label, scenarios, control }: ScenarioListProps) {
  const [showsAll, setShowsAll] = useState(false);
  const shown = worstFirst(scenarios).slice(0, showsAll ? undefined : INITIAL_ROWS);
  return (
    <>
      <ScenarioTable label={label} scenarios={shown} {...(control && { control })} />
      {shown.length < scenarios.length && (
        <Button
          look="link"
          onClick={() => setShowsAll(true)}
          className="border-t border-line px-5 py-2 text-left"
        >
          Show all {formatCount(scenarios.length)}
        </Button>
      )}
    </>
  );
}

/** While collapsed, it stays in view below a long list, except on a phone, where it would cover the list. */
function JointFailure({ members }: { members: readonly string[] }) {
  const { cluster = '' } = useParams();
  const query = useQuery({ ...scenarioQuery(cluster, members, useAt()), placeholderData: keepPreviousData });
  return (
    <div
      role="group"
      aria-label="Selected members"
      aria-busy={query.isPlaceholderData}
      className="bottom-0 z-10 rounded-b-md border-t border-accent bg-accent-tint md:not-has-aria-expanded:sticky"
    >
      <p role="status" className="sr-only">
        {query.data?.summary}
      </p>
      {query.data === undefined || query.isError ? (
        <Pending query={query} subject="the prediction" />
      ) : (
        <ScenarioTable label="Joint failure" scenarios={[query.data]} hidesHead />
      )}
    </div>
  );
}
