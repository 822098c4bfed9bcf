/** Chooses the advice of a briefing item for each of its members. */

import type { Account, AccountProblem, NextStep } from '#core/wire/account.ts';
import type { BriefingItem } from '#core/wire/briefing.ts';
import { stepsOf } from '../account/next-step.ts';
import { runWarning } from '../maintenance/maintenance-run.ts';
import type { Situation } from '../problems/situation.ts';

/** The pages offer commands for this many problems of an item. */
export const MAX_PROBLEMS = 3;

type Problem = Pick<AccountProblem, 'key' | 'code' | 'subject'>;

export function maintenanceStep(
  { code, subject }: Problem,
  { snapshot: { maintenanceRun: run } }: Situation,
): NextStep | null {
  if (code !== 'evacuated' || run?.member !== subject.member || run.step !== 'ready') return null;
  const isReady = runWarning(run) === null && run.pause === null && run.host === undefined;
  return isReady ? { text: `Do the maintenance on ${run.member} now.`, action: null } : null;
}

/** The problems of the whole cluster, such as a lost quorum, also concern each member. */
export function adviceByMember(
  problems: readonly Problem[],
  account: Account,
  situation: Situation,
): Pick<BriefingItem, 'byMember'> {
  const byMember = Map.groupBy(problems, ({ subject }) => subject.member);
  const members = [...byMember.keys()].filter((member) => member !== null);
  if (members.length < 2) return {};
  const steps = stepsOf(account, situation).filter(({ isDue }) => isDue);
  const entries = members.map((member) => {
    const own = [...(byMember.get(null) ?? []), ...(byMember.get(member) ?? [])];
    const keys = own.map(({ key }) => key);
    const planned = own[0] && maintenanceStep(own[0], situation);
    const nextStep = planned ?? steps.find(({ key }) => keys.includes(key))?.step ?? null;
    return [member, { nextStep, problems: keys.slice(0, MAX_PROBLEMS) }] as const;
  });
  return { byMember: Object.fromEntries(entries) };
}
