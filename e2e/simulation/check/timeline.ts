/** Lists the changes of the truth beside Rollcall's statements. */

import type { CheckResult } from '../checker.ts';
import type { MemberTruth } from '../truth.ts';
import type { Evidence } from './evidence.ts';
import { chatMessagesOf } from './invariants/messages-are-news.ts';
import type { Frame } from './observability.ts';

type Entry = CheckResult['timeline'][number];

const UPGRADE_PHASES = {
  restarting: 'daemon down',
  waiting: 'upgraded and waiting',
  'left-behind': 'left behind',
};

function describeMember(member: MemberTruth): string {
  const up = member.isShuttingDown ? 'shutting down' : 'up';
  const down = member.upgrade ? UPGRADE_PHASES[member.upgrade] : 'daemon down';
  const daemon = member.isDaemonUp ? up : down;
  return [
    member.isHostUp ? daemon : 'host down',
    member.isLeader ? 'leader' : member.isVoter && 'voter',
    member.isPartitioned && 'partitioned',
    member.isBlocked && 'blocked',
    member.evacuation !== 'none' && `evacuation ${member.evacuation}`,
    ...member.fullPools.map((pool) => `${pool} full`),
    ...member.unavailablePools.map((pool) => `${pool} unavailable`),
  ]
    .filter(Boolean)
    .join(', ');
}

function truthOf({ truth, view }: Frame): Map<string, string> {
  const states = new Map([
    ['database', truth.database],
    ['Rollcall', view === null ? 'stopped' : 'running'],
    ['events', truth.areEventsLost ? 'lost' : 'delivered'],
    ['responses', truth.areResponsesSlow ? 'slow' : 'normal'],
    ['instance lists', truth.instanceLists],
    ['certificate', truth.isCertificateRejected ? 'rejected' : 'trusted'],
  ]);
  for (const member of truth.members) states.set(member.name, describeMember(member));
  for (const { id, name, member, stopped } of truth.instances)
    states.set(
      id,
      `${stopped ? `stopped (${stopped})` : 'running'} on ${member}${name === id ? '' : ` as ${name}`}`,
    );
  return states;
}

function changesOf<T extends { atMs: number }>(
  items: readonly T[],
  source: Entry['source'],
  statesOf: (item: T) => Map<string, string>,
): Entry[] {
  let before = new Map<string, string>();
  return items.flatMap((item) => {
    const states = statesOf(item);
    const changed = [...before.keys()].filter((key) => before.get(key) !== states.get(key));
    before = states;
    const text = changed.map((key) => `${key}: ${states.get(key) ?? 'removed'}`).join('; ');
    return text === '' ? [] : { atMs: item.atMs, source, text };
  });
}

export function timelineOf({ frames, views, log, incidents }: Evidence): Entry[] {
  const statements = changesOf(
    views,
    'rollcall',
    ({ digest, snapshot: { incident, maintenanceRun: run } }) =>
      new Map([
        ['verdict', digest],
        ['incident', incident ? 'open' : 'none'],
        ['maintenance', run ? `${run.member} ${run.step}${run.pause ? ', paused' : ''}` : 'none'],
      ]),
  );
  const messages = log.messages.map(({ receivedAtMs, message }): Entry => ({
    atMs: receivedAtMs,
    source: 'rollcall',
    text: `message (${message.kind}): ${message.title}`,
  }));
  const chat = incidents
    .flatMap(chatMessagesOf)
    .map(({ atMs, title, text }): Entry => ({ atMs, source: 'rollcall', text: `chat: ${title} | ${text}` }));
  return [...changesOf(frames, 'truth', truthOf), ...statements, ...messages, ...chat].toSorted(
    (a, b) => a.atMs - b.atMs,
  );
}
