/** The prediction for one observation. It is computed on first use. */

import type { Coverage } from './coverage.ts';
import { assessResilience } from './rules/assess.ts';
import { predictFailure } from './rules/failure.ts';
import type { Assessment, ResilienceInput } from './rules/types.ts';
import type { Resilience, ScenarioDetail } from './wire/resilience.ts';

export type Analysis = {
  /** Null if the cluster has not been observed. */
  input: ResilienceInput | null;
  assessment(): Assessment;
};

/** The coverage is separate from the cached analysis, because data becomes stale without any change. */
export type CoveredAnalysis = { analysis: Analysis; coverage: Coverage };

const NOT_OBSERVED: Assessment = {
  summary: 'No prediction: there is no data from the cluster for this time.',
  findingCount: 0,
  healing: { state: 'unknown', source: null, thresholdMs: null },
  instancesReadable: false,
  scenarios: [],
  capacity: [],
  findings: [],
  limits: [],
};

export function analyze(input: ResilienceInput | null): Analysis {
  let assessment: Assessment | undefined;
  return {
    input,
    assessment: () => (assessment ??= input === null ? NOT_OBSERVED : assessResilience(input)),
  };
}

export function resilienceOf({ analysis, coverage }: CoveredAnalysis): Resilience {
  const assessment = analysis.assessment();
  if (analysis.input === null) return { ...assessment, observedAtMs: null };
  const { observedAtMs, limits } = coverage;
  return { ...assessment, observedAtMs, limits: [...limits, ...assessment.limits] };
}

export const findUnknownMember = ({ input }: Analysis, names: readonly string[]): string | undefined =>
  names.find((name) => input?.members.some(({ server_name }) => server_name === name) !== true);

export const scenarioOf = (
  { analysis: { input }, coverage: { observedAtMs } }: CoveredAnalysis,
  members: readonly string[],
): Omit<ScenarioDetail, 'outlook'> | undefined =>
  input === null ? undefined : { ...predictFailure(input, members), observedAtMs };
