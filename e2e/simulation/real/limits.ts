/** Limits the generator to what a cluster on loopback addresses can do. */

import { type Kind, scenarioOf } from '../generate.ts';
import type { InstanceSetup, Scenario, ServerVersion, Step } from '../scenario.ts';

const KINDS: readonly Kind[] = [
  'crash',
  'restart',
  'freeze',
  'reboot',
  'power-loss',
  'instance-dies',
  'stop',
  'start',
  'rename',
  'delete',
  'move',
  'evacuate',
  'silence',
  'acknowledge',
  'receiver-down',
  'restart-rollcall',
];

export function realScenarioOf(seed: number, version: ServerVersion): Scenario {
  // Real servers have their own.
  const disorder = { maxDelayMs: 0, bootS: 0 };
  // Healing needs remote storage.
  const { setup, steps } = scenarioOf(seed, {
    setup: { version, members: 3, healing: false, disorder },
    kinds: KINDS,
  });
  return {
    seed,
    setup: {
      ...setup,
      // The test clusters have no viewer identity.
      access: setup.access === 'viewer' ? 'admin' : setup.access,
      instances: setup.instances.map(asLocalContainer),
    },
    steps: steps.map(withoutFailure),
  };
}

const asLocalContainer = ({ stateful: _stateful, ...instance }: InstanceSetup): InstanceSetup => ({
  ...instance,
  type: 'container',
  storage: 'local',
});

const withoutFailure = (step: Step): Step => (step.kind === 'evacuate' ? { ...step, fails: null } : step);
