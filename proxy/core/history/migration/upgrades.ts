/** Releases up to 1.4 recorded the problem of an upgrade, but not its phase or the role of each member. */

import * as z from 'zod/mini';
import { readProblems } from '../read/problem-reader.ts';
import { writeFacts } from '../sql/facts.ts';
import type { Fact, HistoryStore } from '../store.ts';
import { type ClusterRange, changeTimes, momentAt, recordedRanges, withInferredUpgrade } from './replay.ts';
import type { ConversionStep } from './step.ts';

const KINDS = ['frame', 'member'];
const Fields = z.record(z.string(), z.json());

/** Each of these times gets a version of every record, so that the last one also ends the upgrade. */
async function versionsDuring(store: HistoryStore, range: ClusterRange, isOver: boolean): Promise<Fact[]> {
  const versions: Fact[] = [];
  for (const fromMs of await changeTimes(store, range, KINDS)) {
    const moment = await momentAt(store, range.cluster, fromMs);
    if (moment === null) continue;
    // It was recorded, or is already converted.
    if (moment.snapshot.upgrade !== undefined) break;
    const snapshot = isOver && fromMs === range.toMs ? moment.snapshot : withInferredUpgrade(moment.snapshot);
    if (snapshot === moment.snapshot && versions.length === 0) continue;
    for (const fact of moment.facts.filter(({ kind }) => KINDS.includes(kind))) {
      const own =
        fact.kind === 'frame' ? snapshot : snapshot.members.find((each) => each.server_name === fact.name);
      const fields = Fields.safeParse(fact.value).data;
      if (fields)
        versions.push({
          ...fact,
          fromMs,
          value: { ...fields, ...(own?.upgrade && { upgrade: own.upgrade }) },
        });
    }
  }
  return versions;
}

export const upgrades: ConversionStep = {
  subject: 'upgrades of clusters',
  async run(context) {
    const { db, store } = context;
    for (const range of await recordedRanges(context)) {
      const { cluster } = range;
      const problems = await readProblems(store, { ...range, recordedByMs: range.toMs }, []);
      for (const { code, seenAtMs, end } of problems) {
        if (code !== 'blocked' && code !== 'mixed-versions') continue;
        const during = { cluster, fromMs: seenAtMs, toMs: Math.max(seenAtMs, end?.atMs ?? range.toMs) };
        const versions = await versionsDuring(store, during, end !== undefined);
        await db.transaction().execute((trx) => writeFacts(trx, cluster, versions));
      }
    }
  },
};
