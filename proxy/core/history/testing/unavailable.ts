/** A store whose methods all return the given failure. */

import { err } from '#core/util/result.ts';
import type { HistoryStore, StoreFailure, StoreResult } from '../store.ts';

export function unavailable(failure: StoreFailure): HistoryStore {
  const refuse = async <T>(): StoreResult<T> => err(failure);
  return {
    write: refuse,
    last: refuse,
    lastChangeId: refuse,
    at: refuse,
    over: refuse,
    instanceNames: refuse,
    changes: refuse,
    occurrences: refuse,
    activitySummary: refuse,
    digestOccurrences: refuse,
    operationsUnderWay: refuse,
    samples: refuse,
    sampleSteps: refuse,
    samplesAt: refuse,
    usage: refuse,
    usageSummary: refuse,
    notes: refuse,
    addNote: refuse,
    reviseNote: refuse,
    revisions: refuse,
    audit: refuse,
    addAudit: refuse,
    addEnding: refuse,
    endings: refuse,
    tokens: refuse,
    putToken: refuse,
    records: refuse,
    putRecords: refuse,
    upkeep: refuse,
    usedBytes: refuse,
    size: refuse,
    close: async () => {},
  };
}
