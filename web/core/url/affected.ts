/** Limits a list of instances to those that the band counts, as in `?affected=unknown&problem=outage&project=shop`. */

import type { Param } from './param.ts';

/**
 * `affected` is the state of an account's group, `problem` the key of a briefing item, `project` a list of projects,
 * and `member` where the instances ran. `skip` is the number of instances that the band names itself.
 */
export type AffectedScope = {
  affected: string;
  problem: string;
  project?: string | undefined;
  member?: string | undefined;
  skip?: number | undefined;
};

export const AFFECTED: Param<AffectedScope | null> = {
  read(params) {
    const [affected, problem] = [params.get('affected'), params.get('problem')];
    if (affected === null || problem === null) return null;
    return {
      affected,
      problem,
      project: params.get('project') ?? undefined,
      member: params.get('member') ?? undefined,
      skip: Math.max(0, Number(params.get('skip'))) || undefined,
    };
  },
  write: (scope) => ({
    affected: scope?.affected ?? '',
    problem: scope?.problem ?? '',
    project: scope?.project ?? '',
    member: scope?.member ?? '',
    skip: String(scope?.skip ?? ''),
  }),
};
