import { expect, it } from 'vitest';
import { problemOf } from '~domain/testing/problem-records.ts';
import { MINUTE, NOW_MS, offline, silent, snapshotOf, threeHealthy } from '~domain/testing/snapshots.ts';
import type { ProblemRecord } from '~wire/problem.ts';
import type { ClusterIdentity } from '~wire/snapshot.ts';
import { commandsFor, stepCommands } from './problem-commands.ts';

function commandsOf(problem: ProblemRecord, server: Partial<ClusterIdentity> = {}) {
  const base = snapshotOf({ members: threeHealthy(), problems: [problem] });
  const snapshot = { ...base, cluster: { ...base.cluster, ...server } };
  const item = { problems: [problem.key], members: problem.members };
  return commandsFor(item, snapshot, NOW_MS).commands.map(({ command }) => command);
}

const instanceCommands = (
  code: ProblemRecord['code'],
  params: ProblemRecord['params'],
  server?: Partial<ClusterIdentity>,
) => commandsOf({ ...problemOf(code, 'instance', 'db', 'default'), params }, server);

it('starts the instances of each project with one command, with quoted arguments', () => {
  const instances = [
    { project: 'my shop', name: 'db-1' },
    { project: 'default', name: 'a' },
    { project: 'default', name: 'b' },
  ];
  expect(stepCommands({ kind: 'start', instances }, snapshotOf())).toMatchObject([
    { command: "lxc start --project 'my shop' db-1" },
    { command: 'lxc start --project default a b' },
  ]);
});

it('offers the command that restores a member', () => {
  expect(stepCommands({ kind: 'restore', member: 'node-2' }, snapshotOf())).toMatchObject([
    { command: 'lxc cluster restore node-2' },
  ]);
});

it('offers the configuration of an unavailable pool', () => {
  expect(commandsOf(problemOf('pool-unavailable', 'pool', 'data'))[0]).toBe(
    'lxc storage show --target node-2 data',
  );
});

it('tells a stopped daemon from a dead host', () => {
  const members = [
    offline('node-4', MINUTE, { probe: silent({}, 'timeout') }),
    offline('node-5', MINUTE, { probe: silent({}, 'refused') }),
  ];
  const problems = members.map(({ server_name: name }) => ({
    ...problemOf('offline'),
    key: `member-down/${name}`,
    subject: { kind: 'member' as const, name, member: name },
  }));
  const snapshot = snapshotOf({ members: [...threeHealthy(), ...members], problems });
  const item = { problems: problems.map(({ key }) => key), members: ['node-4', 'node-5'] };
  expect(commandsFor(item, snapshot, NOW_MS).hosts.map(({ cause }) => cause)).toEqual([
    'no-response',
    'daemon-down',
  ]);
});

it('offers a forced stop before the start of a VM in Error', () => {
  expect(instanceCommands('instance-error', { isVm: true, fullPool: 'data' })).toEqual([
    'lxc stop --force --project default db',
    'lxc start --project default db',
  ]);
  expect(instanceCommands('instance-error', {})).toEqual(['lxc info --show-log --project default db']);
});

it.each([
  ['lxd', '6.9', false, true],
  ['lxd', '6.9', true, false],
  ['incus', '6.0.2', true, false],
  ['incus', '6.0.3', true, true],
  ['incus', '6.5', true, false],
  ['incus', '6.6', true, true],
  ['incus', '7.0.1', true, true],
] as const)(
  'offers the console log only where it exists: %s %s, VM: %s',
  (product, serverVersion, isVm, hasLog) => {
    expect(instanceCommands('instance-restart-loop', { isVm }, { product, serverVersion })).toEqual([
      `${product === 'lxd' ? 'lxc' : 'incus'} ${hasLog ? 'console' : 'info'} --show-log --project default db`,
    ]);
  },
);
