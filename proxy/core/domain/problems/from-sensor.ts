import { IGNORE_KEY } from '../instances/instance-ignore.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import type { Described, Finding } from './finding.ts';
import type { ProblemKind } from './kind.ts';
import { openWithCode } from './record.ts';
import type { SensorCode, SensorReading, Symptom } from './sensor-reading.ts';

type Identified = Pick<Finding, 'subject' | 'params'>;

/** `params.id` separates several problems of one subject. An instance keeps its key when it moves. */
const defaultId = ({ subject: { name, project = 'default' }, params }: Identified): string =>
  [name && qualifiedName({ name, project }), params?.id].filter(Boolean).join('/');

/**
 * Adds how to turn the check off for the problem's instance. That comes last, because the wall keeps only the first
 * sentence of long advice, and a channel cuts the end of a long message.
 */
export const orIgnore =
  (step: (problem: Described) => string) =>
  (problem: Described): string => {
    const { code, subject, params } = problem;
    if (subject.kind !== 'instance') return step(problem);
    const where = params.path === undefined ? 'the instance' : 'each instance that uses it';
    return `${step(problem)} If this is expected, set ${IGNORE_KEY}=${code} on ${where}.`;
  };

export function fromSensor(
  code: SensorCode,
  idOf = defaultId,
): Pick<ProblemKind, 'detect' | 'recovery' | 'key'> {
  const key = (problem: Identified): string => [code, idOf(problem)].filter(Boolean).join('/');
  /** Thousands of problems can end at once, and each one looks for its symptom. */
  const indexes = new WeakMap<SensorReading, Map<string, Symptom[]>>();
  const symptomOf = (problem: Identified, reading: SensorReading): Symptom | undefined => {
    const index = indexes.get(reading) ?? Map.groupBy(reading.symptoms, key);
    indexes.set(reading, index);
    return index.get(key(problem))?.[0];
  };
  return {
    key,
    detect({ snapshot: { readings, problems } }) {
      const open = openWithCode(code, { problems });
      // A snapshot that is published again has no readings, so its records still apply.
      if (readings === undefined)
        return open.flatMap((each) =>
          each.awaitsEvidence ? [] : { ...each, isPlanned: each.planned === true },
        );
      const keys = new Set(open.map(key));
      return readings[code]?.symptoms.filter((each) => each.isConfirmed || keys.has(key(each))) ?? [];
    },
    recovery(problem, { snapshot: { readings } }) {
      if (readings === undefined) return problem.state === 'recovering' ? 'recovering' : 'unobserved';
      const reading = readings[code];
      if (reading === undefined) return { outcome: 'unmonitored' };
      // A notice has its own record, so a change of the level ends the previous one.
      const symptom = symptomOf(problem, reading);
      if (symptom === undefined) return reading.recovery(problem);
      return { outcome: symptom.level === 'notice' ? 'unmonitored' : 'superseded' };
    },
  };
}
