import type { ProblemRecord } from '#core/wire/problem.ts';
import { NOW_MS } from './snapshots.ts';

/** An open fault on node-2. */
export const problemOf = (
  code: ProblemRecord['code'],
  kind: ProblemRecord['subject']['kind'] = 'member',
  name = 'node-2',
  project?: string,
): ProblemRecord => ({
  key: `${code}/${name}`,
  code,
  level: 'degraded',
  params: {},
  subject: { kind, name, member: 'node-2', ...(project !== undefined && { project }) },
  members: ['node-2'],
  since: { atMs: NOW_MS, witnessed: true },
  seenAtMs: NOW_MS,
  state: 'present',
});
