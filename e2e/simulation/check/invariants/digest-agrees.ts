/** Compares the digest with the incidents, the exports and the truth. */

import type { ActivityRow } from '#core/wire/activity.ts';
import type { Digest, DigestEvent } from '#core/wire/digest.ts';
import type { Assert, Evidence } from '../evidence.ts';
import type { Exports } from '../exports.ts';
import { idOf, instanceIn, isHostDown, isVisible, isWatched, receivesEvents } from '../observability.ts';
import { seconds } from '../spans.ts';
import { AFTERMATH_MS, INSTANCE_EVENT_MS } from '../tolerances.ts';
import { LENGTH, parseLength, qualifiedName } from './instance-views-agree.ts';

type Kind = DigestEvent['kind'];
type Truth = Pick<Evidence, 'setup' | 'frames'> & { log: Pick<Evidence['log'], 'steps'> };
type Exported = Pick<Exports['json'], 'fromMs' | 'instances' | 'incident'> & { trails: { members: object } };

const textOf = (parts: DigestEvent['parts']): string => parts.map(({ text }) => text).join('');

const linesOf = ({ happened }: Digest, kind: Kind): DigestEvent[] =>
  happened.lines.filter((each) => each.kind === kind);

const numberBefore = (noun: string, text: string): number =>
  Number(new RegExp(`(\\d+) ${noun}`).exec(text)?.[1] ?? 0);

/** A digest with the entries that it has only counted. */
type Stated = Digest & { counted: ActivityRow[] };

const staysWatched = ({ setup, log, frames }: Truth, id: string): boolean =>
  setup.instances.some((each) => each.id === id && isWatched(each) && isVisible(setup, each)) &&
  !log.steps.some(({ step }) => step.kind === 'unwatch' && idOf(frames, step.name) === id);

export function digestAgrees(evidence: Evidence, assert: Assert): void {
  const digests = evidence.exports.digests.map(({ digest, counts, range }) => {
    for (const { text, rows } of counts) {
      const detail = `the digest counts "${text}", and its link opens ${rows.length} rows`;
      assert(parseInt(text) === rows.length, 'digest-counts', digest.toMs, detail);
    }
    return { digest: { ...digest, counted: counts.flatMap(({ entries }) => entries) }, range };
  });
  for (const { digest, range } of digests) {
    incidentsMatch(evidence, digest, range, assert);
    rebootsMatch(evidence, digest, range, assert);
  }
  // The truth has no times of Rollcall's clock, so it is compared with the digest of the whole run.
  const [whole] = digests;
  if (whole === undefined) return;
  for (const kind of ['deleted', 'stopped'] as const)
    retirementsMatch(evidence, whole.digest, whole.range, kind, assert);
}

const NOT_RESOLVED = /: not resolved(?:$|\. Already over: )/;

function incidentsMatch(evidence: Evidence, digest: Stated, range: Exports, assert: Assert): void {
  const { toMs } = digest;
  const resolved = evidence.statedIncidents.filter(
    ({ endedAtMs }) => endedAtMs !== null && endedAtMs <= toMs,
  );
  const lines = linesOf(digest, 'incident');
  const counted = digest.counted.filter(
    ({ action, parts }) => action === 'incident' && !NOT_RESOLVED.test(textOf(parts)),
  );
  const stated = new Set([...lines, ...counted].map(({ parts }) => parts[0]?.path)).size;
  const detail = `the digest has ${stated} of ${resolved.length} resolved incidents`;
  assert(
    stated === resolved.length && stated === lines.length + counted.length,
    'digest-incidents',
    toMs,
    detail,
  );
  for (const { parts, atMs } of lines) {
    const { text: title = '', path } = parts[0] ?? {};
    const incident = resolved.find(({ id }) => path === `/incidents/${id}`);
    const own = evidence.exports.incidents.find(({ json }) => json.incident?.id === incident?.id);
    const [heading = ''] = own?.markdown.replaceAll('\\', '').split('\n') ?? [];
    const worst = incident?.problems.find(({ severity }) => severity === incident.severity);
    const startMs =
      worst === undefined || worst === incident?.problems[0] ? incident?.startedAtMs : worst.startedAtMs;
    const isSame = startMs === atMs && heading.endsWith(`: ${title}`);
    assert(isSame, 'digest-title', atMs, `the digest has "${title}", and the report "${heading}"`);
    if (own !== undefined) impactMatches(evidence, title, own.json, assert);
  }
  const [screen = '', details] = range.markdown.split('\n## Details\n');
  if (details === undefined) return;
  const listed = range.page.summary.filter(({ kind }) => kind === 'incident').length;
  const total = Number(/Incidents:\*\* (\d+)/.exec(screen)?.[1] ?? 0);
  assert(total === listed, 'first-screen', toMs, `the report counts ${total} of ${listed} incidents`);
}

const IMPACT = new RegExp(
  `(?:^|, and |[Tt]he (?:\\w+|snapshot restore) of )([\\w/-]+(?: and [\\w/-]+)?|(?:[\\w/-]+ and )?\\d+ (?:instances|others?)) ` +
    `(?:stopped unexpectedly, and |failed, and it )?(?:was|were) down for (up to |at least )?(${LENGTH})(?: to (${LENGTH}))?`,
);

function hasFailedRestore({ log, frames }: Truth, name: string): boolean {
  const id = idOf(frames, name.split('/').at(-1) ?? name);
  return log.steps.some(
    ({ step }) => step.kind === 'command' && step.command === 'restore' && step.fails && step.instance === id,
  );
}

/**
 * A title names or counts the instances that were down, and gives the longest of their outages. It may leave out those
 * that are not watched.
 */
export function impactMatches(evidence: Truth, title: string, json: Exported, assert: Assert): void {
  const [, subject = '', bound, from = '', to = from] = IMPACT.exec(title) ?? [];
  const words = subject.split(' and ');
  if (subject === '' || words.some((word) => word in json.trails.members)) return;
  if (title.includes('he snapshot restore of ')) {
    const isTrue = hasFailedRestore(evidence, subject);
    assert(isTrue, 'digest-operation', json.fromMs, `the digest has "${title}", but no such restore failed`);
  }
  // The export can say that it cannot tell an instance's downtime.
  const down = json.instances
    .filter(({ outcome, effect }) => outcome !== 'keptRunning' && effect !== 'degraded')
    .map(({ downtime, ...ref }) => ({
      ...ref,
      minMs: 0,
      maxMs: null,
      ...downtime,
      isKnown: downtime !== undefined,
    }));
  const names = words.filter((word) => !word.includes(' '));
  const named = down.filter((each) => names.includes(qualifiedName(each)) || names.includes(each.name));
  const counted = numberBefore('(?:instances|other)', subject);
  const unnamed = down.filter((each) => !named.includes(each));
  const watched = unnamed.filter(
    ({ name, isKnown }) => isKnown && staysWatched(evidence, idOf(evidence.frames, name)),
  );
  const listed = down.map(({ name, minMs }) => `${name} (${seconds(minMs)})`).join(', ');
  const detail = `the digest has "${title}", and the export ${listed}`;
  const isComplete = named.length === names.length && watched.length <= counted && counted <= unnamed.length;
  assert(isComplete, 'digest-instances', json.fromMs, detail);
  // For a problem that includes short recoveries, a title gives the whole interval as an upper bound.
  const flappingMs = (json.incident?.problems ?? []).flatMap(({ flaps, startedAtMs, endedAtMs }) =>
    bound === 'up to ' && flaps !== undefined && endedAtMs !== null ? endedAtMs - startedAtMs : [],
  );
  const fits = (counted === 0 ? named : down).some(
    ({ minMs, maxMs }) =>
      (bound === 'at least ' || parseLength(to) + INSTANCE_EVENT_MS >= minMs) &&
      parseLength(from) - INSTANCE_EVENT_MS <= Math.max(maxMs ?? Infinity, ...flappingMs),
  );
  assert(fits, 'digest-downtime', json.fromMs, detail);
}

/** A reboot has a line, is counted, or belongs to an incident. */
function rebootsMatch(
  { frames, statedIncidents }: Evidence,
  digest: Stated,
  { json }: Exports,
  assert: Assert,
): void {
  const reboots = json.changes.filter(({ kind }) => kind === 'reboot');
  const texts = linesOf(digest, 'reboot').map(({ parts }) => textOf(parts));
  const members = Object.keys(json.trails.members);
  const named = members.filter((member) =>
    texts.some((text) => text.startsWith('All ') || text.includes(member)),
  );
  for (const member of named) {
    const isTrue =
      frames.some((each) => isHostDown(each, member)) && reboots.some((each) => each.member === member);
    assert(isTrue, 'digest-false-reboot', json.toMs, `${member} did not reboot: ${texts.join(' ')}`);
  }
  const unnamed = reboots.filter(
    ({ member, atMs }) =>
      !named.includes(member ?? '') &&
      !statedIncidents.some(
        (each) => each.startedAtMs <= atMs && atMs <= (each.endedAtMs ?? atMs) + AFTERMATH_MS,
      ),
  );
  const counted =
    digest.counted.filter(({ action }) => action === 'reboot').length +
    numberBefore('other members', texts.join(' '));
  const detail = `the digest names ${named.length} and counts ${counted} of ${reboots.length} reboots`;
  assert(unnamed.length <= counted && counted <= reboots.length, 'digest-reboots', json.toMs, detail);
}

function retirementsMatch(
  evidence: Evidence,
  digest: Stated,
  { markdown }: Exports,
  kind: 'deleted' | 'stopped',
  assert: Assert,
): void {
  const { setup, frames, log } = evidence;
  const isDeleted = (frame: Evidence['frames'][number], id: string): boolean => {
    const instance = instanceIn(frame, id);
    return instance === undefined || instance.createdAtMs !== instanceIn(frames[0] ?? frame, id)?.createdAtMs;
  };
  const isRetired = (frame: Evidence['frames'][number], id: string): boolean =>
    kind === 'deleted' ? isDeleted(frame, id) : instanceIn(frame, id)?.stopped === 'requested';
  const retired = setup.instances.filter(({ id }) => frames.slice(-1).every((last) => isRetired(last, id)));
  const lines = linesOf(digest, kind);
  const names = lines.flatMap(({ parts }) =>
    parts.flatMap(({ text, path }) => (path?.includes('/instances/') ? text : [])),
  );
  const changes = (markdown.split('\n## Changes\n')[1] ?? '').split('\n');
  const ids = names.map((name) => idOf(frames, name.split('/').at(-1) ?? name));
  for (const [index, name] of names.entries()) {
    // Every deletion removes data, but only a watched instance is expected to run.
    const isTrue = retired.some((each) => each.id === ids[index] && (kind === 'deleted' || isWatched(each)));
    assert(isTrue, `digest-false/${kind}`, digest.toMs, `${name} is not ${kind}, or not worth a line`);
    if (kind === 'deleted') {
      const line = lines.find(({ parts }) => parts.some(({ text }) => text === name));
      const exists = frames.slice(-1).some((last) => instanceIn(last, ids[index] ?? '') !== undefined);
      const isSaid = textOf(line?.parts ?? []).includes('created again');
      assert(
        isSaid === exists,
        'digest-recreated',
        digest.toMs,
        `${name} ${exists ? 'exists again' : 'is gone'}`,
      );
    }
    const isListed = changes.some((row) => row.includes(name) && /deleted|stopped|disappeared/.test(row));
    assert(
      isListed,
      `digest-report/${kind}`,
      digest.toMs,
      `the report's changes omit that ${name} is ${kind}`,
    );
  }
  const due = retired.filter((each) => {
    const atMs = frames.findLast((frame) => !isRetired(frame, each.id))?.atMs ?? 0;
    const wasAsked = log.steps.some(
      ({ step }) => step.kind === (kind === 'deleted' ? 'delete' : 'stop') && step.instance === each.id,
    );
    return wasAsked && staysWatched(evidence, each.id) && receivesEvents(frames, atMs);
  });
  const countedIds = digest.counted
    .filter(({ action, parts }) =>
      kind === 'deleted'
        ? /^instance-(?:deleted|disappeared)$/.test(action)
        : textOf(parts).includes('still stopped'),
    )
    .flatMap(({ subjects }) => subjects.map((name) => idOf(frames, name.split('/').at(-1) ?? name)));
  const unnamed = due.filter(({ id }) => !ids.includes(id) && !countedIds.includes(id));
  const counted = numberBefore('other instance', textOf(lines.flatMap(({ parts }) => parts)));
  const isComplete = unnamed.length <= counted && names.length + counted <= retired.length;
  const detail = `the digest names ${names.length} and counts ${counted} of the ${kind} ${due.map(({ id }) => id).join(', ')}`;
  assert(isComplete, `digest-omits/${kind}`, digest.toMs, detail);
}
