/** A poll that keeps failing, and whose failure no other problem reports. */

import { capitalize } from '#core/domain/text/clause.ts';
import type { Described } from '../finding.ts';
import { fromSensor } from '../from-sensor.ts';
import { type ProblemKind, is, textParam, was } from '../kind.ts';
import { listedNames } from '../phrases.ts';

/** `per` is the subject of one request. `what` is the singular subject of a sentence. */
export const QUIET_POLLS = {
  state: { per: 'member', what: 'the load' },
  storage: { per: 'member', what: 'the storage' },
  hardware: { per: 'member', what: 'the memory' },
  metrics: { per: 'member', what: 'the usage of instances' },
  'pool-status': { per: 'member', what: 'the availability of pools' },
  'network-status': { per: 'member', what: 'the availability of networks' },
  snapshots: { per: 'instance', what: 'the snapshot schedule' },
  addresses: { per: 'instance', what: 'the IP address' },
  operations: { per: 'cluster', what: 'the list of operations' },
  warnings: { per: 'cluster', what: 'the list of warnings' },
  pools: { per: 'cluster', what: 'the list of storage pools' },
  volumes: { per: 'cluster', what: 'the list of custom volumes' },
  networks: { per: 'cluster', what: 'the list of networks' },
  projects: { per: 'cluster', what: 'the list of projects' },
  replicators: { per: 'cluster', what: 'the list of replicators' },
  clients: { per: 'cluster', what: 'the list of trusted clients' },
  placement: { per: 'cluster', what: 'the placement configuration' },
  cluster: { per: 'cluster', what: 'the clustering mode' },
  grant: { per: 'cluster', what: "the access of Rollcall's certificate" },
} as const;
export type QuietPoll = keyof typeof QUIET_POLLS;

export const isQuietPoll = (name: string): name is QuietPoll => Object.hasOwn(QUIET_POLLS, name);

function nameOf(problem: Described): string {
  const id = textParam(problem, 'id');
  if (!isQuietPoll(id)) return id;
  const { per, what } = QUIET_POLLS[id];
  const subjects = listedNames(problem, 'subjects');
  return per === 'cluster' ? what : `${what} ${per === 'member' ? 'on' : 'of'} ${subjects}`;
}

export const notMonitored: ProblemKind = {
  ...fromSensor('not-monitored'),
  notifies: 'none',
  label: 'not monitored',
  name: nameOf,
  wording: { present: is('not monitored'), past: was('not monitored'), resolved: is('monitored again') },
  groupBy: ({ key }) => key,
  sentence({ first }) {
    const pool = textParam(first, 'hungPool');
    const cause = pool === '' ? 'Rollcall cannot read it' : `storage pool ${pool} does not respond`;
    return `${capitalize(nameOf(first))} is not monitored, because ${cause}.`;
  },
  nextStep(problem) {
    const pool = textParam(problem, 'hungPool');
    return pool === ''
      ? "Check the daemon's log for the error."
      : `Check the disks or the storage service behind pool ${pool}.`;
  },
};
