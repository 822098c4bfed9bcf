import type { Viewer } from '#core/auth/viewer.ts';
import type { FeatureGauge } from '#core/http/feature.ts';
import type { ReloadProblem } from '#core/wire/settings.ts';

/** The errors can name any cluster, so they require access to all clusters. */
export const visibleProblem = (problem: ReloadProblem | null, { clusters }: Viewer): ReloadProblem | null =>
  problem === null || clusters === 'all' ? problem : { ...problem, errors: [] };

export const reloadGauges = (current: () => ReloadProblem | null): FeatureGauge[] => [
  {
    name: 'rollcall_config_last_reload_successful',
    help: '0 if the configuration on disk was rejected and the previous one is still in use, otherwise 1.',
    labels: [],
    collect: () => [{ labels: {}, value: Number(current()?.kind !== 'rejected') }],
  },
  {
    name: 'rollcall_config_restart_required',
    help: '1 if the configuration on disk has a change that requires a restart, otherwise 0.',
    labels: [],
    collect: () => [{ labels: {}, value: Number(current()?.kind === 'restart-required') }],
  },
  {
    name: 'rollcall_config_reload_error_timestamp_seconds',
    help: 'When the configuration on disk could not be applied, with the first error. Absent if it is in use.',
    labels: ['kind', 'error'],
    collect(viewer) {
      const problem = visibleProblem(current(), viewer);
      if (problem === null) return [];
      return [{ labels: { kind: problem.kind, error: problem.errors[0] ?? '' }, value: problem.atMs / 1000 }];
    },
  },
];
