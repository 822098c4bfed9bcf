/** Fake clusters whose snapshots, history, events and responses are controlled by the test. */

import type { Cluster } from '../core/cluster/cluster.ts';
import type { Clusters } from '../core/cluster/clusters.ts';
import { type EventSource, createEventFrames } from '../core/cluster/event-frames.ts';
import {
  type ClusterViews,
  type RestoredViewState,
  createClusterViews,
} from '../core/cluster/state/cluster-views.ts';
import { createMemberDetails } from '../core/cluster/state/member-details.ts';
import type { HistoryReader } from '../core/history/history.ts';
import type { StoreFailure } from '../core/history/store.ts';
import { createUserKeys } from '../core/lxd/user-keys.ts';
import { err } from '../core/util/result.ts';
import type { ClusterView } from '../core/wire/delta.ts';
import type { ClusterSnapshot, Failure } from '../core/wire/snapshot.ts';

export type TestClusters = Clusters & {
  publish: ClusterViews['publish'];
  /** Shorthand for `get(key)?.view()`. */
  view(key: string): ClusterView | undefined;
  add(first: ClusterSnapshot, remembered?: RestoredViewState): void;
  remove(key: string): void;
  /** The cluster's event source, which a test can publish to. */
  events(key: string): EventSource;
};

type Parts = Partial<Omit<Cluster, 'key' | 'view' | 'events'>>;

/** `partsOf` overrides parts of a cluster. By default, it has no history and its requests fail. */
export function createTestClusters(
  first: readonly ClusterSnapshot[],
  partsOf: (key: string) => Parts = () => ({}),
  lastChangeId = 0,
): TestClusters {
  const views = createClusterViews(lastChangeId);
  const events = new Map<string, EventSource>();
  const clusters = new Map<string, Cluster>();
  const add = (snapshot: ClusterSnapshot, remembered?: RestoredViewState): void => {
    const { key } = snapshot.cluster;
    const source = createEventFrames();
    views.add(snapshot, remembered);
    events.set(key, source);
    clusters.set(key, {
      key,
      labels: () => undefined,
      monitoring: () => undefined,
      view: () => views.view(key),
      members: createMemberDetails(),
      history: NO_PAST,
      events: source,
      requests: () => new Map([['answered', 3]]),
      get: async () => err(NOBODY),
      actor: () => null,
      showActions: () => {},
      showIncident: () => {},
      showMaintenance: () => {},
      ceph: () => null,
      findOwnHost: () => undefined,
      showMaintenanceEnd: () => {},
      dismissProblems: () => {},
      setWatchChoices: () => {},
      userKeys: () => createUserKeys(key),
      ...partsOf(key),
    });
  };
  for (const snapshot of first) add(snapshot);
  return {
    keys: () => [...clusters.keys()],
    all: () => [...clusters.values()],
    get: (key) => clusters.get(key),
    listen: views.listen,
    publish: views.publish,
    view: (key) => clusters.get(key)?.view(),
    add,
    remove(key) {
      clusters.delete(key);
      views.remove(key);
    },
    events(key) {
      const source = events.get(key);
      if (source === undefined) throw new Error(`no such cluster: ${key}`);
      return source;
    },
  };
}

const NOBODY: Failure = { kind: 'unreachable', message: 'nobody is there' };

const nothing = async () =>
  err<StoreFailure>({ kind: 'failed', message: 'nothing is recorded of this cluster' });

const NO_PAST: HistoryReader = {
  view: nothing,
  detail: nothing,
  hardware: nothing,
  instances: nothing,
  allInstances: nothing,
  placement: nothing,
  instance: nothing,
  spans: nothing,
  hasInstance: nothing,
  usage: nothing,
  instanceSeries: nothing,
  series: nothing,
  usageBreakdown: nothing,
  rises: nothing,
  storageBreakdown: nothing,
  trends: nothing,
  statusHistory: nothing,
  levels: nothing,
  problems: nothing,
  shownProblems: nothing,
  transitions: nothing,
  changes: nothing,
  occurrences: nothing,
  samples: nothing,
  digestOccurrences: nothing,
  activity: nothing,
  saturation: nothing,
  sampleSteps: nothing,
  instanceUsage: nothing,
  usageOnMember: nothing,
};
