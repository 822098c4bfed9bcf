/** Describes and searches the members and instances that an incident affected. */

import type { Account } from '#core/wire/account.ts';
import type { IncidentRow, IncidentSummary, ListedIncident } from '#core/wire/incident.ts';
import type { AffectedInstance } from '#core/wire/review.ts';
import { pastTitleOf } from '../account/past-title.ts';
import { incidentRowOf } from '../account/table-row.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { instanceCount, nameList } from '../problems/phrases.ts';
import { leading, paragraph } from '../text/clause.ts';

export type IncidentImpact = {
  members: string[];
  /** Qualified names, by the outcome of the instance or else the effect on it. */
  instances: Record<string, string[]>;
  /** The subject of the only problem, which the title already names. */
  titled: { kind: string; name: string } | null;
  /** For a resolved incident that has its own title only in the present tense. */
  pastTitle: string | null;
  row: IncidentRow | null;
};

/** Worst first. The labels have no tense, so they fit open and resolved incidents. */
const LABELS: Readonly<Record<NonNullable<AffectedInstance['effect' | 'outcome']>, string>> = {
  removed: 'lost',
  failed: 'not restarted automatically',
  problem: 'stopped or failed',
  stopped: 'shut down',
  healed: 'restarted elsewhere',
  restarted: 'restarted',
  dependent: 'on a failed pool or network',
  unknown: 'in an unknown state',
  degraded: 'degraded',
  'probably-running': 'probably running',
  keptRunning: 'kept running',
};

export const impactLabel = ({ effect, outcome }: AffectedInstance): string => LABELS[outcome ?? effect];

const ORDER = Object.values(LABELS);

/** Returns each instance once, with the worst that happened to it. */
export const distinctInstances = (affected: readonly AffectedInstance[]): AffectedInstance[] =>
  [...Map.groupBy(affected, qualifiedName).values()].map((same) =>
    same.reduce((worst, each) =>
      ORDER.indexOf(impactLabel(each)) < ORDER.indexOf(impactLabel(worst)) ? each : worst,
    ),
  );

/** `account` is null if the history has nothing about the incident. */
export function incidentImpactOf(
  members: string[],
  affected: readonly AffectedInstance[],
  account: Account | null,
): IncidentImpact {
  const groups = Map.groupBy(affected, ({ effect, outcome }) => outcome ?? effect);
  const problems = [...(account?.open ?? []), ...(account?.ended ?? [])];
  const only = problems.length === 1 ? problems[0]?.subject : undefined;
  const title = account && pastTitleOf(account);
  return {
    members,
    instances: Object.fromEntries([...groups].map(([result, own]) => [result, own.map(qualifiedName)])),
    titled: only?.name ? { kind: only.kind, name: qualifiedName({ ...only, name: only.name }) } : null,
    pastTitle: title ? paragraph(leading(title)) : null,
    row: account && incidentRowOf(account),
  };
}

export const contains = (name: string, text: string): boolean =>
  name.toLowerCase().includes(text.toLowerCase());

export const affects = ({ members, instances }: IncidentImpact, text: string): boolean =>
  [...members, ...Object.values(instances).flat()].some((name) => contains(name, text));

export const withPastTitle = <T extends IncidentSummary>(incident: T, pastTitle: string | null): T =>
  incident.endedAtMs === null || pastTitle === null ? incident : { pastTitle, ...incident };

/** Names that contain `searched` come first, because lists are cut. */
export function withImpact(
  incident: IncidentSummary,
  { members, instances, titled, pastTitle, row }: IncidentImpact,
  searched: string,
): ListedIncident {
  const list = (names: string[]): string =>
    nameList(names.toSorted((a, b) => Number(contains(b, searched)) - Number(contains(a, searched))));
  const isTitled = (kind: string, name: string): boolean => titled?.kind === kind && titled.name === name;
  const sentences = Object.entries(LABELS).flatMap(([result, label]) => {
    const names = instances[result]?.filter((name) => !isTitled('instance', name)) ?? [];
    return names.length > 0 ? `${instanceCount(names.length)} ${label}: ${list(names)}.` : [];
  });
  // Another release can have stored the title, so only its text shows which members it names.
  const inTitle = new Set((incident.pastTitle ?? pastTitle ?? incident.title).split(/,? /));
  if (members.some((name) => !isTitled('member', name) && !inTitle.has(name)))
    sentences.push(`${members.length === 1 ? 'Server' : 'Servers'}: ${list(members)}.`);
  return { ...withPastTitle(incident, pastTitle), impact: sentences.join(' '), ...(row && { row }) };
}
