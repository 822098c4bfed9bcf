import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { isDown } from '~domain/conditions.ts';
import { reportedStatusOf } from '~domain/members/member-status.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { diagnoseUnreachable, isHostUp } from '~domain/members/unreachable.ts';
import { actionsQuery } from '../../../api/cluster-actions.ts';
import { CommandLine } from '../../../components/CommandLine.tsx';
import { whyNotItself } from '../../../components/actions/offers.ts';
import { HostCommands } from '../../../components/HostCommands.tsx';
import { LastKnownInstances } from '../../../components/LastKnownInstances.tsx';
import { Sentence } from '../../../components/Sentence.tsx';
import { commandsOf, daemonServices } from '../../../lib/cli.ts';
import { Choice } from '../../../ui/Choice.tsx';
import { Message } from '../../../ui/Message.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { useMember } from '../member-context.tsx';
import { UnexplainedEvacuation } from './UnexplainedEvacuation.tsx';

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
    <Panel title="Commands" count={product === 'incus' ? 'incus' : 'lxc'}>
      <div className="flex flex-col gap-2.5 px-5 py-3">
        {whyNotItself(member, snapshot, nowMs) === null && (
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
    </Panel>
  );
}

/** For a member that is down, shows what is known about its instances and the commands to run on its host. */
export function MemberDownHelp() {
  const { at, cluster, member, view, nowMs } = useMember();
  const { snapshot } = view;
  const [installation, setInstallation] = useState<string | null>(null);
  const [diagnosis] = diagnoseUnreachable([member], snapshot, nowMs);
  if (at !== 'live' || diagnosis === undefined || !isDown(member, snapshot, nowMs)) return null;
  const { cause, finding, advice } = diagnosis;
  const services = daemonServices(snapshot.cluster.product);
  const service = services.find((each) => each.installation === installation) ?? services[0];
  const installations = services.flatMap((each) => each.installation ?? []);
  const tools = installations.length > 1 && (
    <Choice
      label="Installed as"
      options={installations}
      labels={Object.fromEntries(installations.map((name) => [name, name]))}
      selected={service?.installation ?? ''}
      onSelect={setInstallation}
      className="ml-auto"
    />
  );
  return (
    <Panel title="What to do" tools={tools}>
      <div className="flex flex-col gap-2.5 px-5 py-3">
        {member.disruption?.cause === 'unknown' && (
          <UnexplainedEvacuation cluster={cluster} member={member.server_name} />
        )}
        <div>
          <p>
            <Sentence text={`${finding} ${advice}`} members={[member.server_name]} unlinked />
          </p>
          <LastKnownInstances member={member} snapshot={snapshot} nowMs={nowMs} />
        </div>
        {service !== undefined && (
          <HostCommands cluster={snapshot.cluster} member={member.server_name}>
            <div className="grid gap-x-8 gap-y-2.5 xl:grid-cols-2">
              <CommandLine description="Check the daemon" command={service.status} />
              <CommandLine description="Show the daemon’s log" command={service.log} />
              <CommandLine description="Start the daemon if it is stopped" command={service.start} />
              {!isHostUp({ cause }) && (
                <CommandLine
                  description="Restart the daemon if it hangs (instances keep running)"
                  command={service.restart}
                />
              )}
            </div>
          </HostCommands>
        )}
      </div>
    </Panel>
  );
}
