import { useQuery } from '@tanstack/react-query';
import { reportedStatusOf } from '~domain/members/member-status.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { actionsQuery } from '#web/core/api/cluster-actions.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { commandsOf } from '#web/lib/cli.ts';
import { whyMemberUnreachable } from '#web/lib/status/why-unreachable.ts';
import { Collapsible } from '#web/ui/Collapsible.tsx';
import { Message } from '#web/ui/Message.tsx';
import { useMember } from '../member-context.tsx';

/** Lists copyable CLI commands that apply to the member in its current state. */
export function Commands() {
  const { at, cluster, member, view, verdict, nowMs } = useMember();
  const { data: actions } = useQuery({ ...actionsQuery(cluster), enabled: at === 'live' });
  // The commands act on the live cluster, and all of them need the cluster database.
  if (at !== 'live' || verdict.quorum.state === 'lost') return null;
  const { snapshot } = view;
  const { product, serverVersion } = snapshot.cluster;
  const isClustered = !isStandalone(snapshot);
  const commands = commandsOf(product, serverVersion, !isClustered);
  const { server_name: name, vitals } = member;
  const pool = vitals.fullestPool?.name;
  const { word } = reportedStatusOf(member, snapshot, nowMs);
  return (
    <Collapsible title="Commands">
      <div className="flex flex-col gap-2.5 px-5 pb-3">
        {whyMemberUnreachable(member, snapshot, nowMs) === null && (
          <>
            {isClustered && word === 'Online' && (
              <CommandLine
                description="Evacuate for maintenance (stops or moves its instances)"
                command={commands.evacuate(name)}
              />
            )}
            {word === 'Evacuated' && (
              <CommandLine
                description="Restore after maintenance (can restart the instances that move back)"
                command={commands.restore(name)}
              />
            )}
            {typeof actions?.refusal === 'string' && (
              <p className="text-sm text-soft">
                <Message text={actions.refusal} />
              </p>
            )}
            <CommandLine description="List its instances" command={commands.instances(name)} />
            <CommandLine description="Show its hardware" command={commands.resources(name)} />
            {pool !== undefined && (
              <CommandLine description="Show its fullest storage pool" command={commands.pool(pool, name)} />
            )}
          </>
        )}
        {isClustered && (
          <>
            <CommandLine description="Show member details" command={commands.member(name)} />
            <CommandLine description="List all members" command={commands.members()} />
          </>
        )}
        <CommandLine description="List operations" command={commands.operations()} />
        <CommandLine description="List warnings" command={commands.warnings()} />
      </div>
    </Collapsible>
  );
}
