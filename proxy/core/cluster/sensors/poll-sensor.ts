/** Reports the polls that keep failing while the cluster responds. */

import { listParams, namesIn } from '#core/domain/instances/instance-lists.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { QUIET_POLLS, type QuietPoll, isQuietPoll } from '#core/domain/problems/kinds/not-monitored.ts';
import { RECOVERED } from '#core/domain/problems/recovery.ts';
import type { Symptom } from '#core/domain/problems/sensor-reading.ts';
import { metricsMeasurePools } from '#core/domain/server-behavior.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { PollFailures } from '../polling/poll-failures.ts';
import type { MemberDetails } from '../state/member-details.ts';
import { hungPoolOf } from '../state/unread-pools.ts';
import { trackReadable } from './readable.ts';
import type { Sensor } from './sensor.ts';

const DELAY_MS = 2 * MINUTE_MS;
const POLLS = Object.keys(QUIET_POLLS).filter(isQuietPoll);

/** Incus denies the list of pools with status 500. */
const isDenied = (poll: QuietPoll, { cluster, trust }: ClusterSnapshot): boolean =>
  poll === 'pools' && cluster.product === 'incus' && trust.grant?.kind !== 'unrestricted';

/** A daemon holds back its metrics until it has started its instances, which includes each `boot.autostart.delay`. */
const isStartingInstances = (name: string, { members }: ClusterSnapshot): boolean =>
  members.some(({ server_name, disruption }) => {
    const { phase, quietAtMs, outage } = disruption ?? {};
    return server_name === name && phase === 'starting' && quietAtMs !== null && outage?.rebooted === true;
  });

type Details = Pick<MemberDetails, 'unreadPools'>;

/** Returns the hung pool that holds up the poll on all of these members, if there is one. */
function blockingPool(
  poll: QuietPoll,
  names: readonly string[],
  { cluster, members }: ClusterSnapshot,
  details: Details,
): string | undefined {
  const measuresPools = poll === 'state' || (poll === 'metrics' && metricsMeasurePools(cluster));
  if (!measuresPools) return undefined;
  const failing = members.filter(({ server_name }) => names.includes(server_name));
  const pools = new Set(failing.map(({ url }) => hungPoolOf(details.unreadPools(url))));
  return pools.size === 1 ? [...pools][0] : undefined;
}

export function createPollSensor(failures: Pick<PollFailures, 'of'>, details: Details): Sensor {
  const readable = trackReadable();
  return (snapshot) => {
    const readableSince = readable(snapshot);
    const symptomOf = (poll: QuietPoll): Symptom[] => {
      const isOfMembers = QUIET_POLLS[poll].per === 'member';
      const subjects = [...(failures.of(poll) ?? [])].flatMap(([subject, sinceMs]) => {
        if (poll === 'metrics' && isStartingInstances(subject, snapshot)) return [];
        const fromMs = Math.max(sinceMs, readableSince.get(isOfMembers ? subject : '') ?? Infinity);
        return snapshot.observedAtMs - fromMs >= DELAY_MS ? [subject] : [];
      });
      if (subjects.length === 0 || isDenied(poll, snapshot)) return [];
      const pool = blockingPool(poll, subjects, snapshot, details);
      const params = {
        id: poll,
        ...listParams('subjects', subjects.filter(Boolean)),
        ...(pool !== undefined && { hungPool: pool }),
      };
      const members = isOfMembers ? subjects.toSorted() : [];
      return [{ subject: CLUSTER, level: 'notice', members, params, isConfirmed: true }];
    };
    return {
      symptoms: POLLS.flatMap(symptomOf),
      recovery(problem) {
        const poll = String(problem.params.id);
        const failing = isQuietPoll(poll) ? failures.of(poll) : undefined;
        if (failing === undefined) return { outcome: 'unmonitored' };
        const subjects = ['', ...namesIn(problem, 'subjects')];
        // An outage explains the failure now, or Rollcall has restarted.
        return subjects.some((each) => failing.has(each)) ? { outcome: 'superseded' } : RECOVERED;
      },
    };
  };
}
