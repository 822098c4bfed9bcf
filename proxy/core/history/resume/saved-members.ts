import type { HardwareResponse, MemberDetail } from '#core/wire/detail.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import { decodeFacts } from '../read/decode.ts';
import { readingsOf } from '../read/readings.ts';
import { detailAt, hardwareAt, vitalsAt } from '../read/rehydrate.ts';
import type { SavedClusterState } from './saved-state.ts';

/** What a member last reported, as it was recorded. */
export type SavedMember = Omit<MemberDetail, 'server_name'> & {
  hardware: HardwareResponse;
  vitals: MemberMetrics;
};

/** Returns the members by URL. */
export function savedMembers(saved: SavedClusterState | undefined): Map<string, SavedMember> {
  if (saved === undefined || saved.resumeState === null) return new Map();
  const [facts, readings] = [decodeFacts(saved.resumeState.facts), readingsOf(saved.samples)];
  const { atMs } = saved.resumeState.last;
  return new Map(
    Array.from(facts.members, ([name, { url, probe }]) => {
      // A reading is stored as fresh for a while after its member has failed.
      const time = { atMs, seenMs: probe.state === 'silent' ? Math.min(atMs, probe.since.atMs) : atMs };
      const { server, state, pools } = detailAt(name, facts, readings, time);
      const { resourcesAtMs, poolsAtMs, ...figures } = vitalsAt({ name, facts, readings, time }, pools.value);
      // A figure without a read time is never judged or sampled, however recent it is.
      const unread = { stateAtMs: null, resourcesAtMs: null, poolsAtMs: null, load: null, uptimeS: null };
      const vitals = { ...figures, ...unread, restored: { resourcesAtMs, poolsAtMs } };
      return [url, { server, state, pools, hardware: hardwareAt(name, facts, readings, time), vitals }];
    }),
  );
}
