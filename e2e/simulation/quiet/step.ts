import { QUIET_CODES } from '#core/domain/problems/sensor-reading.ts';
import { hashOf, pick, seededRandom } from '#sim/random.ts';
import { isVisible } from '../check/observability.ts';
import { QUIET_TIMES } from '../check/tolerances.ts';
import type { Setup, StagedCode, Step } from '../scenario.ts';
import { QUIET_FAULTS } from './faults.ts';

/** These runs are long, so each fault gets one seed in 50: 40, 90 and so on for the first code. */
const FIRST_SEED = 40;
const SEED_PERIOD = 50;
/** Most other steps have ended by then. */
const OTHER_STEPS_S = 400;
const BRIEF_SHARE = 0.2;

const CODES = QUIET_CODES.filter((code): code is StagedCode => code in QUIET_FAULTS);

/** Has its own random sequence, so that the other steps of a seed do not depend on it. */
export function quietStepsOf(seed: number, setup: Setup): Step[] {
  const random = seededRandom(hashOf(`quiet/${seed}`));
  const code = CODES[(seed % SEED_PERIOD) - FIRST_SEED];
  const fault = code && QUIET_FAULTS[code];
  if (!code || !fault || fault.isObservable?.(setup) === false) return [];
  const candidates = setup.instances
    .filter((each) => fault.subject === 'member' || isVisible(setup, each))
    .filter(({ type }) => !fault.needsContainer || type === 'container');
  const target = pick(random, candidates);
  if (!target) return [];
  const { earliestMs, reportedWithinMs } = QUIET_TIMES[code];
  const forS = random() < BRIEF_SHARE ? earliestMs / 2000 : reportedWithinMs / 1000 + OTHER_STEPS_S;
  return [{ kind: 'quiet', atS: 1, code, instance: target.id, member: target.member, forS: Math.ceil(forS) }];
}
