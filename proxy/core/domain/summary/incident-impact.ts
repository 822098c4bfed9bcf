/** Describes and searches the members and instances that an incident affected. */
import type { Account } from '../../wire/account.ts';
import type { IncidentSummary, ListedIncident } from '../../wire/incident.ts';
import type { AffectedInstance } from '../../wire/review.ts';
import { pastTitleOf } from '../account/title.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { instanceCount, nameList } from '../problems/phrases.ts';
import { leading, paragraph } from '../text/clause.ts';

/** `account` is null if the history has nothing about the incident. */
export type IncidentImpact = { members: string[]; instances: AffectedInstance[]; account: Account | null };

/** Worst first. The labels have no tense, so they fit open and resolved incidents. */
const LABELS: Readonly<Record<NonNullable<AffectedInstance['effect' | 'outcome']>, string>> = {
  removed: 'lost',
  failed: 'not restarted automatically',
  problem: 'stopped or failed',
  stopped: 'shut down',
  healed: 'restarted elsewhere',
  restarted: 'restarted',
  dependent: 'without a pool or network',
  unknown: 'in an unknown state',
  degraded: 'degraded',
  'probably-running': 'probably running',
  keptRunning: 'kept running',
};

export const impactLabel = ({ effect, outcome }: AffectedInstance): string => LABELS[outcome ?? effect];

const contains = (name: string, text: string): boolean => name.toLowerCase().includes(text.toLowerCase());

export const affects = ({ members, instances }: IncidentImpact, text: string): boolean =>
  [...members, ...instances.map(qualifiedName)].some((name) => contains(name, text));

/** Store format 4 has the title of a resolved incident only in the present tense. */
export function withPastTitle<T extends IncidentSummary>(incident: T, account: Account | null): T {
  if (incident.endedAtMs === null || incident.pastTitle !== undefined) return incident;
  const title = account && pastTitleOf(account);
  return title ? { ...incident, pastTitle: paragraph(leading(title)) } : incident;
}

/** Names that contain `searched` come first, because lists are cut. */
export function withImpact(
  incident: IncidentSummary,
  { members, instances, account }: IncidentImpact,
  searched: string,
): ListedIncident {
  const list = (names: string[]): string =>
    nameList(names.toSorted((a, b) => Number(contains(b, searched)) - Number(contains(a, searched))));
  const problems = [...(account?.open ?? []), ...(account?.ended ?? [])];
  // The title names the subject of the only problem.
  const titled = problems.length === 1 ? problems[0]?.subject : undefined;
  const isTitled = (kind: string, name: string): boolean => titled?.kind === kind && titled.name === name;
  const groups = Map.groupBy(
    instances.filter(({ name }) => !isTitled('instance', name)),
    impactLabel,
  );
  const sentences = Object.values(LABELS).flatMap((label) => {
    const names = groups.get(label)?.map(qualifiedName) ?? [];
    return names.length > 0 ? `${instanceCount(names.length)} ${label}: ${list(names)}.` : [];
  });
  if (members.some((name) => !isTitled('member', name)))
    sentences.push(`${members.length === 1 ? 'Member' : 'Members'}: ${list(members)}.`);
  return { ...withPastTitle(incident, account), impact: sentences.join(' ') };
}
