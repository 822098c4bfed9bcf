/** Builds the digest message of a channel. */

import type { Cluster } from '#core/cluster/cluster.ts';
import type { AlertChannel } from '#core/config/config.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { beginsWithName } from '#core/domain/text/begins-with-name.ts';
import { capitalize } from '#core/domain/text/clause.ts';
import { formatMessageTime, timePartsOf } from '#core/domain/text/local-time.ts';
import { pathOf } from '#core/domain/text/parts.ts';
import { reformatTimestamps } from '#core/domain/text/utc.ts';
import type { StoreResult } from '#core/history/store.ts';
import type { Digests } from '#core/http/digests.ts';
import type { Range } from '#core/http/request/range.ts';
import { ok } from '#core/util/result.ts';
import type { DigestPart } from '#core/wire/digest.ts';
import type { KeyFigure } from '#features/review/key-figures.ts';
import type { OutgoingMessage } from '../formats/format.ts';
import { type Line, type Section, textOf } from '../formats/sections.ts';
import { idOf } from '../model/ids.ts';
import { type StatusLine, statusLinesOf } from './status.ts';

export type DigestSources = {
  clusters: { all(): readonly Cluster[] };
  digests: Digests;
  keyFigures(cluster: Cluster, range: Range): StoreResult<KeyFigure[]>;
  publicUrl: string | null;
  timeZone: string;
};

const WORST_FIRST: readonly StatusLine['level'][] = ['critical', 'unknown', 'degraded', 'notice', 'ok'];

const FIGURE_ORDER: readonly (string | null)[] = ['Availability', 'Incidents', 'Instances', 'Capacity'];

/** For example `Sat 2 Jan, 14:03`. */
function formatDay(atMs: number, timeZone: string): string {
  const { day, minute } = timePartsOf(atMs, timeZone);
  const weekday = new Date(atMs).toLocaleDateString('en-GB', { weekday: 'short', timeZone });
  return `${weekday} ${day.replace(/ \d+$/, '')}, ${minute}`;
}

/** Only a monthly digest ends before now. The ID depends only on `fromMs`, so that a retry has the same one. */
export async function buildDigestMessage(
  { clusters: all, digests, keyFigures, publicUrl, timeZone }: DigestSources,
  channel: AlertChannel,
  { fromMs, toMs }: Range,
  nowMs: number,
): StoreResult<OutgoingMessage> {
  const { projects } = channel;
  const clusters = all.all().filter(({ key }) => channel.clusters?.includes(key) ?? true);
  const snapshots = clusters.map(({ view }) => view().snapshot);
  const digest = await digests({ clusters, lengthMs: toMs - fromMs, toMs, projects, coversAllDays: true });
  if (!digest.ok) return digest;
  const { worthALook, happened } = digest.value;
  const looks = [...worthALook.lines, ...worthALook.more];
  const isMonthly = channel.digest === 'monthly';
  const month = new Date(fromMs).toLocaleDateString('en-GB', { month: 'long', year: 'numeric', timeZone });

  const names = new Map(snapshots.map(({ cluster }) => [cluster.key, cluster.name]));
  const formatTime = (atMs: number): string => formatMessageTime(atMs, timeZone, nowMs);
  const linkTo = (path: string | undefined): string | null =>
    publicUrl === null || path === undefined ? null : publicUrl + path;
  const prefixOf = (cluster: string, parts: readonly DigestPart[]): string | null => {
    const name = names.get(cluster) ?? cluster;
    return names.size === 1 || beginsWithName(parts, name) ? null : name;
  };
  const lineOf = (label: string | null, cluster: string | null, parts: readonly DigestPart[]): Line => ({
    label,
    cluster: cluster === null ? null : prefixOf(cluster, parts),
    parts: parts.map(({ text, path, isStrong = false }) => ({
      text: reformatTimestamps(text, toMs, formatTime),
      link: linkTo(path),
      isStrong,
    })),
  });
  const status = snapshots
    .flatMap((snapshot) =>
      statusLinesOf(
        situationOf(snapshot, nowMs, formatTime),
        projects,
        looks.flatMap(({ cluster, problem }) => (cluster === snapshot.cluster.key && problem) || []),
      ).map((line) => ({
        ...line,
        cluster: snapshot.cluster.key,
      })),
    )
    .toSorted((a, b) => WORST_FIRST.indexOf(a.level) - WORST_FIRST.indexOf(b.level));
  const figures: Line[] = [];
  for (const cluster of isMonthly ? clusters : []) {
    const read = await keyFigures(cluster, { fromMs, toMs });
    if (!read.ok) return read;
    // The other figures count the instances of all projects.
    const shown = read.value.filter(({ label }) => projects === null || label === 'Availability');
    figures.push(...shown.map(({ label, text }) => lineOf(label, cluster.key, [{ text }])));
  }
  // A chat cuts the end of a long list, which must not be the last clusters.
  figures.sort((a, b) => FIGURE_ORDER.indexOf(a.label) - FIGURE_ORDER.indexOf(b.label));
  const healthy = isMonthly ? status.filter(({ level }) => level === 'ok') : [];
  const folded = healthy.length > 1 ? healthy : [];
  const sections: Section[] = [
    {
      heading: `Status on ${formatDay(nowMs, timeZone)} ${timePartsOf(nowMs, timeZone).zone}`,
      lines: [
        ...status
          .filter((each) => !folded.includes(each))
          .map(({ level, cluster, text }) =>
            lineOf(level === 'ok' ? 'OK' : capitalize(level), cluster, [{ text }]),
          ),
        ...(folded.length === 0
          ? []
          : [
              lineOf('OK', null, [
                { text: nameList(folded.map(({ cluster }) => names.get(cluster) ?? cluster)) },
              ]),
            ]),
      ],
      notes: [],
    },
    ...(isMonthly ? [{ heading: month, lines: figures, notes: [] }] : []),
    {
      heading: isMonthly ? `Worth a look on ${formatDay(toMs, timeZone)}` : 'Worth a look',
      lines: looks.map(({ topic, cluster, parts }) => lineOf(topic, cluster, parts)),
      notes: worthALook.notes.map((parts) => lineOf(null, null, parts)),
    },
    {
      heading: isMonthly ? `What happened in ${month}` : `Since ${formatDay(fromMs, timeZone)}`,
      lines: happened.lines.map(({ atMs, cluster, parts }) =>
        lineOf(formatDay(atMs, timeZone), cluster, parts),
      ),
      notes: happened.notes.map((parts) => lineOf(null, null, parts)),
    },
  ];
  const [first, second] = clusters;
  const page = first === undefined || second ? '/' : `/clusters/${encodeURIComponent(first.key)}`;
  const scope = projects === null ? '' : ` for ${nameList(projects)}`;
  return ok({
    id: `${idOf(channel.name, fromMs)}-digest`,
    kind: 'digest',
    atMs: nowMs,
    title: `${nameList([...names.values()])}: ${channel.digest ?? 'weekly'} digest${scope}, ${isMonthly ? month : timePartsOf(toMs, timeZone).day}`,
    text: textOf(sections, channel.type === 'email' ? 'email' : 'chat'),
    sections,
    link: linkTo(
      isMonthly
        ? pathOf(first && !second ? ['clusters', first.key, 'report'] : ['timeline'], {
            from: fromMs,
            to: toMs,
          })
        : `${page}?at=${new Date(toMs).toISOString()}`,
    ),
    alert: null,
  });
}
