import { setTimeout as sleep } from 'node:timers/promises';
import { observeLxd } from '../system/lxd-observer.ts';
import type { TestCluster } from './cluster.ts';
import { environmentOf } from './environment.ts';
import { describeIncidentEvent, playIncident } from './incident.ts';

const ON_MEMBER = [
  'stop',
  'kill',
  'freeze',
  'thaw',
  'start',
  'evacuate',
  'restore',
  'remove',
  'add',
] as const;

export const HELP = `  stop NAME             stop a member (SIGTERM)
  kill NAME             crash a member (SIGKILL)
  start NAME            start a stopped member
  freeze NAME           suspend a member (SIGSTOP)
  thaw NAME             resume a frozen member
  evacuate NAME         evacuate a member
  restore NAME          restore an evacuated member
  add NAME              add a member
  remove NAME           remove a member and leave its daemon running
  rename NAME NEW-NAME  rename a member
  instance NAME MEMBER  create an instance
  delete NAME           delete an instance
  incident              run a series of failures for a few minutes and print their times
  leader                show the leader
  members               list the members and their addresses
  quit                  shut down the cluster (same as Ctrl-C)
`;

/** Runs one command line and returns its output. Cluster errors are thrown. */
export async function runCommand(cluster: TestCluster, line: string): Promise<string> {
  const [verb = '', name, second] = line.trim().split(/\s+/);
  if (verb === '') return '';
  if (verb === 'help') return HELP;
  if (verb === 'leader') return cluster.leader();
  if (verb === 'incident') return stageIncident(cluster);
  if (verb === 'members') {
    return cluster.memberNames.map((each) => `${each}  ${cluster.endpointOf(each)}`).join('\n');
  }
  if (verb === 'rename' && name !== undefined && second !== undefined) {
    await cluster.rename(name, second);
    return 'done';
  }
  if (verb === 'instance' && name !== undefined && second !== undefined) {
    await cluster.createInstance({ name, member: second });
    return 'done';
  }
  if (verb === 'delete' && name !== undefined) {
    await cluster.deleteInstance({ name });
    return 'done';
  }
  const action = ON_MEMBER.find((each) => each === verb);
  if (action === undefined) return `Unknown command: ${verb}. Try help.`;
  if (name === undefined) return `${verb} needs a member name. One of: ${cluster.memberNames.join(', ')}`;
  await cluster[action](name);
  return 'done';
}

/** The environment and the command that start Rollcall on this cluster. */
export function startLine({ endpoints, files }: Pick<TestCluster, 'endpoints' | 'files'>): string {
  return [
    ...Object.entries(environmentOf({ endpoints, files })).map(([key, value]) => `${key}=${value}`),
    'npm start',
  ].join(' ');
}

/** How long each fault lasts after the cluster detects it, so that it can be inspected. */
const LINGER_MS = 15_000;

async function stageIncident(cluster: TestCluster): Promise<string> {
  const observer = observeLxd(cluster);
  try {
    const linger = () => sleep(LINGER_MS);
    const events = await playIncident({ cluster, truth: observer, linger });
    return events.map(describeIncidentEvent).join('\n');
  } finally {
    await observer.close();
  }
}
