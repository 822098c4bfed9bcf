/** Computes the verdict for a single member, using the same rules as for the cluster. */
import { LEVEL_RANK, isMaintenanceNotice } from './assess.ts';
import { formatDuration } from './duration.ts';
import { isReadingFresh } from './freshness.ts';
import { everyoneOffline } from './quorum.ts';
import { withBeginning } from './reasons/began.ts';
import { RULES } from './reasons/rules.ts';
import { type Situation, situationOf } from './reasons/situation.ts';
import { andOthers } from './reasons/words.ts';
import type { ClusterSnapshot, Member } from '../wire/snapshot.ts';
import type { Level, Quorum, Reason } from '../wire/verdict.ts';
import { loadPerThread, memoryShare } from './vitals.ts';
import { type OurWord, isOutOfReach, lxdWord, ourWord, productName } from './witness.ts';

/** `sentence` describes the most important finding. `reasons` are sorted worst first. */
export type MemberVerdict = { level: Level; sentence: string; reasons: readonly Reason[] };

const rankOf = ({ level }: Reason): number => LEVEL_RANK[level === 'notice' ? 'ok' : level];

/** `nowMs` is on the proxy's clock. */
export function assessMember(
  member: Member,
  snapshot: ClusterSnapshot,
  quorum: Quorum,
  nowMs: number,
): MemberVerdict {
  const reasons = reasonsOf(member, snapshot, quorum, nowMs);
  const [worst, ...others] = reasons.filter(({ level }) => level !== 'notice');
  const ours = ourWord(member.probe, snapshot, nowMs);
  if (worst !== undefined) {
    const sentence = `${withOurs(worst, ours)}${andOthers(worst, others)}`;
    return { level: worst.level === 'notice' ? 'ok' : worst.level, sentence, reasons };
  }
  const doubt = whyUnknown(member, snapshot, ours, nowMs);
  if (doubt !== null) return { level: 'unknown', sentence: doubt, reasons };
  return { level: 'ok', sentence: wellSentence(member, snapshot, reasons, ours, nowMs), reasons };
}

/** Runs the rules on this member only, and drops cluster-wide reasons. */
function reasonsOf(member: Member, snapshot: ClusterSnapshot, quorum: Quorum, nowMs: number): Reason[] {
  const { seen, ...scene } = situationOf(snapshot, quorum, nowMs);
  const alone: Situation = { ...scene, seen: seen.filter((each) => each.member === member) };
  return RULES.flatMap((rule) => rule(alone))
    .filter(({ members }) => members.includes(member.server_name))
    .map((reason) => withBeginning(reason, snapshot))
    .toSorted((a, b) => rankOf(b) - rankOf(a));
}

/** Appends the probe result to an Offline reason, which by itself only reflects the reported status. */
function withOurs({ code, text }: Reason, ours: OurWord): string {
  if (code !== 'offline' || ours.state !== 'silent') return text;
  // "no response" would repeat "unreachable", so keep only the detail after it.
  const detail = ours.word.replace(/^no response(?:, )?/, '');
  const why = detail === '' ? '' : ` (${detail})`;
  return `${text.replace(/\.$/, '')}, and is unreachable${why}.`;
}

/** Explains why the state of a member without problems is unknown. Returns null if the state is known. */
function whyUnknown(member: Member, snapshot: ClusterSnapshot, ours: OurWord, nowMs: number): string | null {
  const name = member.server_name;
  const says = productName(snapshot.cluster);
  const { stale } = lxdWord(member, snapshot, nowMs);
  const voided = !stale && everyoneOffline(snapshot.members);
  if (!stale && !voided) return null;
  const theirs = stale
    ? `its status in ${says} is ${ageOf(snapshot.parts.members.observedAtMs, nowMs)}`
    : `${says} shows every member as Offline, so its status is unreliable`;
  if (ours.state === 'answering') return `${name} responds in ${ours.word}; ${theirs}.`;
  const ourSide = ours.state === 'silent' ? 'it is unreachable' : 'there is no recent probe';
  return `Unknown whether ${name} is up: ${ourSide}, and ${theirs}.`;
}

const ageOf = (atMs: number | null, nowMs: number): string =>
  atMs === null ? 'not known yet' : `${formatDuration(nowMs - atMs)} old`;

/** The sentence for a member that has at most notices. */
function wellSentence(
  member: Member,
  snapshot: ClusterSnapshot,
  reasons: readonly Reason[],
  ours: OurWord,
  nowMs: number,
): string {
  const maintenance = reasons.find(isMaintenanceNotice);
  if (maintenance !== undefined) return maintenance.text;
  const away = reasons.find(({ code }) => code === 'evacuated');
  const state = away === undefined ? `${member.server_name} is online` : away.text.replace(/\.$/, '');
  const answer =
    ours.state !== 'pending'
      ? ` and responds in ${ours.word}`
      : isOutOfReach(member.probe)
        ? `; ${ours.word}`
        : ' and has not been probed yet';
  const room = reasons.find(({ code }) => code === 'pool-full' || code === 'memory-full');
  if (room !== undefined) return `${state}; ${withoutName(room.text, member.server_name)}.`;
  const use = useOf(member, snapshot, nowMs);
  return use === null ? `${state}${answer}.` : `${state}${answer}. ${use}.`;
}

/** Turns a reason into a clause for a sentence that already names the member. */
const withoutName = (text: string, name: string): string => {
  const told = text.replace(/\.$/, '');
  const where = ` on ${name}`;
  const rest = told.endsWith(where) ? told.slice(0, -where.length) : told;
  return rest.charAt(0).toLowerCase() + rest.slice(1);
};

const percent = (share: number): string => `${Math.round(share * 100)}%`;

/** Describes load and memory usage. Returns null if there are no fresh metrics. */
function useOf({ vitals }: Member, { rings }: ClusterSnapshot, nowMs: number): string | null {
  const load = isReadingFresh(vitals.stateAtMs, rings.state, nowMs) ? loadPerThread(vitals) : null;
  const memory = isReadingFresh(vitals.resourcesAtMs, rings.resources, nowMs) ? memoryShare(vitals) : null;
  const told = [
    ...(load === null ? [] : [`load ${percent(load)}`]),
    ...(memory === null ? [] : [`memory ${percent(memory)}`]),
  ].join(', ');
  return told === '' ? null : `${told.charAt(0).toUpperCase()}${told.slice(1)}`;
}
