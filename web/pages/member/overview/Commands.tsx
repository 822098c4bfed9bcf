import { useQuery } from '@tanstack/react-query';
import { isDown } from '~domain/down.ts';
import { lxdWord } from '~domain/witness.ts';
import { actionsQuery } from '../../../api/cluster-actions.ts';
import { CommandLine } from '../../../components/CommandLine.tsx';
import { whyNotItself } from '../../../components/actions/offers.ts';
import { WentDown } from '../../../components/WentDown.tsx';
import { commandsOf } from '../../../lib/cli.ts';
import { Foreign } from '../../../ui/Foreign.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { useMember } from '../member-scene.tsx';

/** Lists copyable CLI commands that apply to the member in its current state. */
export function Commands() {
  const { at, cluster, member, view, verdict, nowMs } = useMember();
  const { data: actions } = useQuery({ ...actionsQuery(cluster), enabled: at === 'live' });
  // The commands act on the live cluster, and all of them need the cluster database.
  if (at !== 'live' || verdict.quorum.state === 'lost') return null;
  const { snapshot } = view;
  const { product, serverVersion } = snapshot.cluster;
  const commands = commandsOf(product, serverVersion);
  const { server_name: name, vitals } = member;
  const pool = vitals.fullestPool?.name;
  const { word } = lxdWord(member, snapshot, nowMs);
  return (
    <Panel title="Commands" count={product === 'incus' ? 'incus' : 'lxc'}>
      <div className="flex flex-col gap-2.5 px-5 py-3">
        {whyNotItself(member, snapshot, nowMs) === null && (
          <>
            {word === 'Online' && (
              <CommandLine what="Evacuate for maintenance" command={commands.evacuate(name)} />
            )}
            {word === 'Evacuated' && (
              <CommandLine what="Restore after maintenance" command={commands.restore(name)} />
            )}
            {typeof actions?.refusal === 'string' && (
              <p className="text-sm text-soft">
                <Foreign text={actions.refusal} whole />
              </p>
            )}
            <CommandLine what="List its instances" command={commands.instances(name)} />
            <CommandLine what="Show its hardware" command={commands.resources(name)} />
            {pool !== undefined && (
              <CommandLine what="Show its fullest storage pool" command={commands.pool(pool, name)} />
            )}
          </>
        )}
        <CommandLine what="Show member details" command={commands.member(name)} />
        <CommandLine what="List all members" command={commands.members()} />
        <CommandLine what="List operations" command={commands.operations()} />
        <CommandLine what="List warnings" command={commands.warnings()} />
      </div>
    </Panel>
  );
}

/**
 * For a member that is down, shows the affected instances and the troubleshooting commands to run on its
 * host.
 */
export function WhileDown() {
  const { at, cluster, member, view, nowMs } = useMember();
  const { snapshot } = view;
  if (at !== 'live' || !isDown(member, snapshot, nowMs)) return null;
  const commands = commandsOf(snapshot.cluster.product);
  return (
    <Panel title="What to do">
      <div className="flex flex-col gap-2.5 px-5 py-3">
        <p>
          <WentDown cluster={cluster} member={member} who={<Foreign text={member.server_name} />} /> Check
          that the machine is up and connected to the network. Then run these commands on it:
        </p>
        <div className="grid gap-x-8 gap-y-2.5 xl:grid-cols-3">
          <CommandLine what="Check the daemon" command={commands.daemonStatus()} />
          <CommandLine what="Show the daemon’s log" command={commands.daemonLog()} />
          <CommandLine what="Restart the daemon" command={commands.daemonRestart()} />
        </div>
      </div>
    </Panel>
  );
}
