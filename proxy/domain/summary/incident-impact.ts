/** Describes and searches the members and instances that an incident affected. */
import type { IncidentSummary } from '../../wire/incident.ts';
import type { AffectedInstance } from '../../wire/review.ts';
import { qualifiedName } from '../instances/instance-name.ts';
import { instanceCount, nameList } from '../problems/phrases.ts';

export type IncidentImpact = { members: string[]; instances: AffectedInstance[] };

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

/** Returns what the title does not state. Names that contain `searched` come first, because lists are cut. */
export function describeImpact(
  { title }: Pick<IncidentSummary, 'title'>,
  { members, instances }: IncidentImpact,
  searched: string,
): string {
  const words = new Set(title.split(/[ ,]+/));
  const isNew = (name: string): boolean => !words.has(name);
  const list = (names: string[]): string =>
    nameList(names.toSorted((a, b) => Number(contains(b, searched)) - Number(contains(a, searched))));
  const groups = Map.groupBy(instances, impactLabel);
  const sentences = Object.values(LABELS).flatMap((label) => {
    const names = groups.get(label)?.map(qualifiedName) ?? [];
    return names.some(isNew) ? `${instanceCount(names.length)} ${label}: ${list(names)}.` : [];
  });
  if (members.some(isNew))
    sentences.push(`${members.length === 1 ? 'Member' : 'Members'}: ${list(members)}.`);
  return sentences.join(' ');
}
