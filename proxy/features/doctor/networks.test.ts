// Tests members on a private network, whose listed addresses are unreachable.

import { type TestContext, expect, test } from 'vitest';
import { type Sim, type SimOptions, startSim } from '#sim/sim.ts';
import { failNameLookups } from '#testing/failing-resolver.ts';
import type { Finding } from './finding.ts';
import {
  configureCluster,
  clusterLines,
  findingsAtLevel,
  createInstallation,
  messagesOf,
} from './testing/installation.ts';

async function examineApart(
  { onTestFinished }: TestContext,
  options: SimOptions,
  more: (sim: Sim) => string = () => '',
): Promise<{ sim: Sim; findings: Finding[] }> {
  const ward = await createInstallation();
  onTestFinished(() => ward.dispose());
  const sim = await startSim({ members: 3, instances: 0, clusterNetwork: true, speed: 10, ...options });
  onTestFinished(() => sim.close());
  failNameLookups();
  const first = sim.endpoints.slice(0, 1);
  await configureCluster(ward, { ...sim, endpoints: first });
  await ward.write('rollcall.yaml', `clusters:\n${clusterLines('prod', first)}${more(sim)}`);
  return { sim, findings: await ward.examine() };
}

test('checks each member at its reachable address, without warnings', async (context) => {
  const { sim, findings } = await examineApart(context, {});
  expect(findingsAtLevel(findings, 'problem', 'warning')).toEqual([]);
  expect(messagesOf(findings, 'trust').map((line) => line.split(': ')[0])).toEqual([
    `ok prod ${sim.endpoints[0]}`,
    `ok prod node-2 ${sim.endpoints[1]}`,
    `ok prod node-3 ${sim.endpoints[2]}`,
  ]);
});

test('reports a member without a route from this host as a note', async (context) => {
  const { findings } = await examineApart(context, { unreachable: ['node-3'] });
  expect(findingsAtLevel(findings, 'problem', 'warning')).toEqual([]);
  expect(messagesOf(findings, 'members')).toContain(
    'note prod: node-3: in the cluster, but unreachable from this machine',
  );
});

test('says that the host name of a member does not resolve', async (context) => {
  const { findings } = await examineApart(context, {
    clusterNetwork: false,
    hostNames: { 'node-3': 'three.invalid' },
  });
  expect(messagesOf(findings, 'members').filter((line) => line.includes('node-3'))).toEqual([
    'note prod: node-3: in the cluster, but the host name does not resolve on this machine',
  ]);
});

test('uses configured member addresses and warns about unknown names', async (context) => {
  const { sim, findings } = await examineApart(
    context,
    {},
    ({ endpoints }) => `    members: { node-2: "${endpoints[1]}", node-9: "https://127.0.0.1:1" }\n`,
  );
  expect(findingsAtLevel(findings, 'problem')).toEqual([]);
  expect(messagesOf(findings, 'trust').join('\n')).toContain(`ok prod node-2 ${sim.endpoints[1]}`);
  expect(messagesOf(findings, 'members')).toContain(
    'warning prod: the members option lists "node-9", which is not on the member list',
  );
});
