// Runs Rollcall against a real LXD cluster while members fail and recover. The scenarios share one cluster,
// so they run from least to most disruptive and each restores the cluster's state.
import { afterAll, beforeAll, describe, it } from 'vitest';
import { whyNoLxd } from './lxd-available.ts';
import { startClusterFixture, type ClusterFixture } from './cluster-fixture.ts';
import { healthyScenario } from './scenarios/healthy.ts';
import { leaderScenario } from './scenarios/leader.ts';
import { maintenanceScenario } from './scenarios/maintenance.ts';
import { membershipScenario } from './scenarios/membership.ts';
import { pylxdScenario, whyNoPylxd } from './scenarios/pylxd.ts';
import { quorumScenario } from './scenarios/quorum.ts';
import { restartScenario } from './scenarios/restart.ts';
import { secretsScenario } from './scenarios/secrets.ts';
import { wrongPinScenario } from './scenarios/wrong-pin.ts';

const missing = await whyNoLxd();
const missingPylxd = await whyNoPylxd();

describe('Rollcall and a real LXD cluster', () => {
  if (missing !== undefined) {
    it.skip(`not here: ${missing}`);
    return;
  }
  let set: ClusterFixture | undefined;
  const fixture = () => {
    if (!set) throw new Error('the cluster has not been started');
    return set;
  };
  beforeAll(async () => {
    set = await startClusterFixture();
  });
  afterAll(() => set?.close());

  healthyScenario(fixture);
  pylxdScenario(fixture, missingPylxd);
  secretsScenario(fixture);
  wrongPinScenario(fixture);
  // Doubles the heartbeat rate. Tests wait less, and elections outlast the threshold, which produces the
  // stale member lists in which every member is Offline.
  shorterThreshold(fixture);
  maintenanceScenario(fixture);
  // The removed member's daemon stays up and must not influence the later scenarios.
  membershipScenario(fixture);
  leaderScenario(fixture);
  quorumScenario(fixture);
  restartScenario(fixture);
});

/** The minimum that LXD accepts. */
const SHORT_THRESHOLD_S = 11;

function shorterThreshold(fixture: () => ClusterFixture): void {
  it('setup: shortens the offline threshold for the remaining scenarios', async () => {
    await fixture().setOfflineThreshold(SHORT_THRESHOLD_S);
  });
}
