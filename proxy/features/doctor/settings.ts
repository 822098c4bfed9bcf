/** Reports the same configuration errors and warnings as `rollcall start`. */

import type { ConfigResult } from '#core/config/parse-config.ts';
import type { Problem } from '#core/config/problems.ts';
import { formatListen } from '#core/config/values.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Finding, reporterFor } from './finding.ts';

export function examineSettings(settings: ConfigResult): Finding[] {
  const problems = settings.ok ? [] : settings.problems;
  const issues = [
    ...problems.map((problem) =>
      reporterFor(locationOf(problem)).problem('settings', problem.what, problem.remedy),
    ),
    ...settings.warnings.map((warning) =>
      reporterFor(locationOf(warning)).warning('settings', warning.what, warning.remedy),
    ),
  ];
  if (!settings.ok) return issues;
  const { source, clusters, listen, tls } = settings.config;
  const scheme = tls === null ? 'http' : 'https';
  const reporter = reporterFor(source);
  if (clusters.length === 0) {
    const remedy = `add one with ${INVOCATION.command} enroll TOKEN, or see docs/configuration.md`;
    return [
      ...issues,
      reporter.note(
        'settings',
        `no cluster is configured: ${INVOCATION.command} start shows a simulated one`,
        remedy,
      ),
    ];
  }
  const count = clusters.length === 1 ? 'one cluster' : `${clusters.length} clusters`;
  return [
    ...issues,
    reporter.ok('settings', `${count}, to be served at ${scheme}://${formatListen(listen)}`),
  ];
}

const locationOf = ({ where, key }: Problem): string => (key === '' ? where : `${where} ${key}`);
