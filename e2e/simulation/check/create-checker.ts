/** Samples the truth and Rollcall during a run, and evaluates the invariants at its end. */

import { isDeepStrictEqual } from 'node:util';
import type { AlertsResponse } from '#core/wire/alerts.ts';
import { followLinks } from '#e2e/transcripts/links.ts';
import { renderTranscript } from '#e2e/transcripts/render.ts';
import { CLUSTER, type CreateChecker } from '../checker.ts';
import { evaluate } from './evaluate.ts';
import type { Evidence, Invariant } from './evidence.ts';
import { adviceIsSafe } from './invariants/advice-is-safe.ts';
import { availabilityIsTrue } from './invariants/availability-is-true.ts';
import { causesAreTrue } from './invariants/causes-are-true.ts';
import { cutOffBlamesNobody } from './invariants/cut-off-blames-nobody.ts';
import { doesNoHarm } from './invariants/does-no-harm.ts';
import { everyNotificationArrives } from './invariants/every-notification-arrives.ts';
import { everythingRecovers } from './invariants/everything-recovers.ts';
import { exportsAgree } from './invariants/exports-agree.ts';
import { instanceHistoryIsTrue } from './invariants/instance-history-is-true.ts';
import { maintenanceSparesRollcall } from './invariants/maintenance-spares-rollcall.ts';
import { chatMessagesOf, messagesAreNews } from './invariants/messages-are-news.ts';
import { noFalseAlarm } from './invariants/no-false-alarm.ts';
import { noFalseGreen } from './invariants/no-false-green.ts';
import { oneOutageIsOneIncident } from './invariants/one-outage-one-incident.ts';
import { problemsHaveIncidents } from './invariants/problems-have-incidents.ts';
import { quietFailuresAreReported } from './invariants/quiet-failures-are-reported.ts';
import { rebootsAreReported } from './invariants/reboots-are-reported.ts';
import { resolvedMeansRecovered } from './invariants/resolved-means-recovered.ts';
import { upgradeOutagesAreNotified } from './invariants/upgrade-outages-are-notified.ts';
import { viewsAgree } from './invariants/views-agree.ts';
import { type Frame, isVisible } from './observability.ts';
import { outagesOf } from './outages.ts';
import { readRecords } from './records.ts';
import { timelineOf } from './timeline.ts';
import {
  ALERT_MS,
  INSTANCE_POLL_MS,
  MAX_RETRY_MS,
  POLL_MS,
  RECOVERY_MS,
  STABLE_MS,
  TICK_MS,
} from './tolerances.ts';
import { type View, read, readView, staleParts } from './views.ts';

const INVARIANTS: Readonly<Record<string, Invariant>> = {
  'no-false-green': noFalseGreen,
  'no-false-alarm': noFalseAlarm,
  'resolved-means-recovered': resolvedMeansRecovered,
  'one-outage-one-incident': oneOutageIsOneIncident,
  'every-notification-arrives': everyNotificationArrives,
  'upgrade-outages-are-notified': upgradeOutagesAreNotified,
  'problems-have-incidents': problemsHaveIncidents,
  'messages-are-news': messagesAreNews,
  'views-agree': viewsAgree,
  'exports-agree': exportsAgree,
  'causes-are-true': causesAreTrue,
  'availability-is-true': availabilityIsTrue,
  'instance-history-is-true': instanceHistoryIsTrue,
  'advice-is-safe': adviceIsSafe,
  'reboots-are-reported': rebootsAreReported,
  'cut-off-blames-nobody': cutOffBlamesNobody,
  'maintenance-spares-rollcall': maintenanceSparesRollcall,
  'quiet-failures-are-reported': quietFailuresAreReported,
  'does-no-harm': doesNoHarm,
  'everything-recovers': everythingRecovers,
};

const isRecovered = (view: View): boolean =>
  view.verdict.level === 'ok' && view.snapshot.incident === undefined && staleParts(view).length === 0;

export const createChecker: CreateChecker = ({ setup, transcribe }, readPage) => {
  const frames: Frame[] = [];
  const views: View[] = [];
  let unsettledAtMs = 0;
  /** Only a poll finds a change whose event was lost, so the run lasts until then. */
  let pollDueMs = 0;
  let mayHaveQueue = false;

  return {
    async observe({ atMs, truth, api, isReceiverUp }) {
      let view = api && (frames.at(-1)?.view ?? null);
      mayHaveQueue ||= !isReceiverUp;
      // Ticks in real time are not exactly one second apart.
      if (api !== null && (view === null || atMs - view.atMs > POLL_MS - TICK_MS / 2)) {
        view = await readView(api, readPage, atMs, views);
        views.push(view);
        if (!isRecovered(view)) unsettledAtMs = atMs;
        else if (mayHaveQueue && isReceiverUp) {
          const { channels }: AlertsResponse = JSON.parse(await read(api, '/api/alerts'));
          mayHaveQueue = channels.some(({ waiting }) => waiting > 0);
        }
      }
      if (truth.areEventsLost && !isDeepStrictEqual(truth.instances, frames.at(-1)?.truth.instances))
        pollDueMs = atMs + INSTANCE_POLL_MS;
      frames.push({ atMs, truth, view });
    },

    isDone({ repairedAtMs }) {
      const nowMs = views.at(-1)?.atMs ?? 0;
      if (nowMs >= repairedAtMs + RECOVERY_MS + Math.max(STABLE_MS, MAX_RETRY_MS)) return true;
      return (
        !mayHaveQueue && nowMs >= Math.max(repairedAtMs + ALERT_MS, unsettledAtMs + 3 * POLL_MS, pollDueMs)
      );
    },

    async finish(api, log) {
      const [first, last] = [frames[0], frames.at(-1)];
      if (first === undefined || last === undefined) throw new Error('The run has no ticks.');
      const outages = outagesOf(setup, frames);
      const visible = last.truth.instances.filter((each) => isVisible(setup, each));
      const records = await readRecords(api, { fromMs: first.atMs, toMs: last.atMs }, views, visible);
      const evidence: Evidence = { ...records, setup, log, frames, views, outages };
      const timeline = timelineOf(evidence);
      const transcript =
        transcribe &&
        (await renderTranscript({
          truth: timeline.filter(({ source }) => source === 'truth'),
          views,
          webhook: log.messages.map(({ message }) => message),
          read: (path) => read(api, path),
        }));
      return {
        invariants: Object.entries(INVARIANTS).map(([name, each]) => evaluate(name, each, evidence)),
        messages: records.incidents.map(chatMessagesOf),
        timeline,
        ...(transcript && { transcript, links: await followLinks(CLUSTER, (path) => read(api, path)) }),
      };
    },
  };
};
