// Runs Rollcall against one healthy, real LXD cluster. outage.system.ts covers failures.

import { afterAll, beforeAll, describe, it } from 'vitest';
import { whyMissing } from '../packages/needs.ts';
import { startClusterFixture, type ClusterFixture } from './cluster-fixture.ts';
import { whyNoLxd } from './lxd-available.ts';
import { healthyScenario } from './scenarios/healthy.ts';
import { membershipScenario } from './scenarios/membership.ts';
import { pylxdScenario } from './scenarios/pylxd.ts';
import { secretsScenario } from './scenarios/secrets.ts';
import { wrongPinScenario } from './scenarios/wrong-pin.ts';

const missing = await whyNoLxd();
const missingPylxd = whyMissing('pylxd');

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
  membershipScenario(fixture);
});
