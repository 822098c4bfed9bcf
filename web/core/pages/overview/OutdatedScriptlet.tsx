import { describeOutdatedScriptlet, installScriptletCommand } from '~domain/access/grant.ts';
import { capitalize } from '~domain/text/clause.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { useInvocation } from '#web/core/api/installation.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Panel } from '#web/ui/Panel.tsx';

/** Says what the installed scriptlet hides from Rollcall, and gives the command that updates it. */
export function OutdatedScriptlet({ snapshot: { cluster, trust } }: { snapshot: ClusterSnapshot }) {
  const rollcall = useInvocation();
  const cost = describeOutdatedScriptlet(trust.grant);
  if (cost === null) return null;
  return (
    <Panel title="Limited access" className="shrink-0">
      <div className="grid gap-x-10 gap-y-3 px-5 py-3.5 xl:grid-cols-2">
        <p>
          {capitalize(cost)}. <DocLink page="enrollment#update-the-scriptlet">How to update it</DocLink>
        </p>
        <CommandLine
          description="Run on the Rollcall host. If that is not a member, replace --local with --remote NAME"
          command={installScriptletCommand(cluster.key, rollcall)}
        />
      </div>
    </Panel>
  );
}
