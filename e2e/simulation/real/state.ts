/** Derives the truth from the process table. The steps add only the reasons, and the daemons only the roles. */

import { join } from 'node:path';
import type { Setup } from '../scenario.ts';
import type { InstanceTruth, MemberTruth, StopCause, Truth } from '../truth.ts';
import {
  type ContainerProcesses,
  type ProcessEntry,
  processesOf,
  readProcessTable,
} from './process-table.ts';

export type RealMember = Pick<MemberTruth, 'name' | 'isVoter' | 'isLeader' | 'evacuation'> & {
  dir: string;
  /** From the start of a host step until it is undone. */
  fault: 'daemon' | 'host' | null;
  /** The last daemon process that answered a request. Any other one is still starting. */
  startedPid: number | null;
};

export type RealInstance = InstanceTruth & {
  /** Set while an operation that may stop the instance is running. */
  expectedStop: StopCause | null;
};

export type RealState = { members: RealMember[]; instances: RealInstance[] };

export const initialState = (setup: Setup, clusterDir: string): RealState => ({
  members: Array.from({ length: setup.members }, (_, index) => ({
    name: `node-${index + 1}`,
    dir: join(clusterDir, `m${index + 1}`),
    isVoter: true,
    isLeader: false,
    evacuation: 'none',
    fault: null,
    startedPid: null,
  })),
  instances: setup.instances.map(({ id, project, member }) => ({
    id,
    project,
    name: id,
    member,
    stopped: null,
    run: 0,
    expectedStop: null,
  })),
});

/** Also records new stops and a lost leader in `state`, because both outlast their causes. */
export function observe(state: RealState, table: readonly ProcessEntry[] = readProcessTable()): Truth {
  const hosts = state.members.map((member) => ({ member, ...processesOf(table, member.dir) }));
  for (const instance of state.instances) {
    const isSame = ({ project, name }: ContainerProcesses): boolean =>
      project === instance.project && name === instance.name;
    const host = hosts.find(({ containers }) => containers.some(isSame));
    if (host) {
      instance.member = host.member.name;
      instance.stopped = null;
      instance.run = host.containers.find(isSame)?.initPid ?? 0;
    } else {
      const isHostFault = state.members.some(
        ({ name, fault }) => name === instance.member && fault === 'host',
      );
      instance.stopped ??= isHostFault ? 'host' : (instance.expectedStop ?? 'died');
    }
  }

  const running = hosts.filter(({ daemon }) => daemon?.isFrozen === false).map(({ member }) => member);
  const hasQuorum = countVoters(running) * 2 > countVoters(state.members);
  for (const member of state.members) member.isLeader &&= hasQuorum && running.includes(member);
  const withQuorum = state.members.some(({ isLeader }) => isLeader) ? 'ready' : 'electing';

  return {
    database: hasQuorum ? withQuorum : 'lost',
    members: hosts.map(({ member, daemon }) => ({
      name: member.name,
      isHostUp: member.fault !== 'host' || daemon !== null,
      isDaemonUp: running.includes(member) && daemon?.pid === member.startedPid,
      isPartitioned: false,
      isBlocked: false,
      isVoter: member.isVoter,
      isLeader: member.isLeader,
      evacuation: member.evacuation,
      fullPools: [],
      unavailablePools: [],
    })),
    instances: state.instances.map(({ id, project, name, member, stopped, run }) => ({
      id,
      project,
      name,
      member,
      stopped,
      run,
    })),
    areEventsLost: false,
    areResponsesSlow: false,
    instanceLists: 'normal',
    isCertificateRejected: false,
  };
}

const countVoters = (members: readonly RealMember[]): number =>
  members.filter(({ isVoter }) => isVoter).length;

/** Whether all of the named members can handle an operator's request. */
export function canServe(state: RealState, names: readonly string[]): boolean {
  const { database, members } = observe(state);
  const isUp = (name: string): boolean =>
    members.some((each) => each.name === name && each.isDaemonUp) &&
    state.members.some((each) => each.name === name && each.fault === null);
  return database === 'ready' && names.every(isUp);
}
