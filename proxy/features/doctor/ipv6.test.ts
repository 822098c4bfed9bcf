import { expect, test } from 'vitest';
import { startSim } from '#sim/sim.ts';
import { configureCluster, findingsAtLevel, createInstallation, messagesOf } from './testing/installation.ts';

test('a cluster with IPv6 addresses is examined like any other', async ({ onTestFinished }) => {
  const ward = await createInstallation();
  onTestFinished(() => ward.dispose());
  const sim = await startSim({ members: 2, instances: 0, host: '::1', speed: 10 });
  onTestFinished(() => sim.close());
  await configureCluster(ward, { ...sim, endpoints: sim.endpoints.slice(0, 1) });
  const findings = await ward.examine();
  expect(findingsAtLevel(findings, 'problem', 'warning')).toEqual([]);
  expect(messagesOf(findings, 'pin')).toEqual([
    `ok prod ${sim.endpoints[0]}: presents the pinned certificate`,
    `ok prod node-2 ${sim.endpoints[1]}: presents the pinned certificate`,
  ]);
});
