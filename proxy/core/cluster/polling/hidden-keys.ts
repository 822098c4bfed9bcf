/**
 * Keeps `user.rollcall.watch` and `user.rollcall.ignore` of each instance while an outdated scriptlet hides them. The
 * server drops such keys as if they were unset.
 */

import { SCRIPTLET_EXTENSION, hidesUserKeys } from '#core/domain/access/grant.ts';
import { instanceId } from '#core/domain/instances/instance.ts';
import { isSensitiveKey } from '#core/domain/instances/sensitive-keys.ts';
import type { GetOptions, LxdClient } from '#core/lxd/client.ts';
import { fetchServer } from '#core/lxd/read/cluster.ts';
import { fetchGrant } from '#core/lxd/read/grant.ts';
import { settingsOf } from '#core/lxd/read/instance-settings.ts';
import type { ReadResult } from '#core/lxd/read/read.ts';
import { ok } from '#core/util/result.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';
import type { ClusterSnapshot } from '#core/wire/snapshot.ts';
import type { Instances } from '../state/instances.ts';

export type HiddenKeysDeps = {
  client: LxdClient;
  instances: Pick<Instances, 'lastKnown'>;
  snapshot(): ClusterSnapshot;
  extensions(): ReadonlySet<string> | null;
};

/** Each function takes a request that has just been sent, and completes the instances in its response. */
export type HiddenKeys = {
  one(reading: ReadResult<MonitoredInstance>, options: GetOptions): ReadResult<MonitoredInstance>;
  all(reading: ReadResult<MonitoredInstance[]>, options: GetOptions): ReadResult<MonitoredInstance[]>;
};

/** The `uuid` survives a rename, and a new instance of the same name has another. */
const identify = (instance: MonitoredInstance): string => instance.uuid ?? instanceId(instance);

/** The server drops all of these keys or none. */
function showsKeys(instance: MonitoredInstance): boolean {
  const { own, inherited } = instance.settings ?? {};
  return Object.keys(settingsOf(instance) ?? { ...own, ...inherited }).some(isSensitiveKey);
}

const mayHaveKeys = (instance: MonitoredInstance): boolean =>
  instance.hasHiddenKeys === true ||
  instance.watch !== undefined ||
  instance.ignore !== undefined ||
  showsKeys(instance);

/** A placeholder has no configuration at all, and the list keeps the previous reading for it. */
const isConfigured = (reading: MonitoredInstance): boolean => settingsOf(reading) !== undefined;
const lacksKeys = (reading: MonitoredInstance): boolean => isConfigured(reading) && !showsKeys(reading);

/** Without `userDigests`, a filter for a `user.*` key counts the instance as unknown. */
const asHidden = (
  { userDigests: _userDigests, ...reading }: MonitoredInstance,
  last: MonitoredInstance | undefined,
): MonitoredInstance => ({
  ...reading,
  hasHiddenKeys: true,
  ...(last?.watch !== undefined && { watch: last.watch }),
  ...(last?.ignore !== undefined && { ignore: last.ignore }),
});

export function trackHiddenKeys({ client, instances, snapshot, extensions }: HiddenKeysDeps): HiddenKeys {
  /** The last reading of each instance that may have such keys. A renamed one leaves the list before it is read. */
  let keyed: Map<string, MonitoredInstance> | undefined;

  /** The polls of the server and the grant can be older than an upgrade. A failure must not lose the settings. */
  const askIfHidden = async (origin: string, options: GetOptions): Promise<boolean> => {
    const server = await fetchServer(client, origin, options);
    if (!server.ok) return true;
    const own = { fingerprint: client.clientFingerprint(), extensions: server.value.value.apiExtensions };
    const grant = await fetchGrant(client, origin, own, options);
    return !grant.ok || hidesUserKeys(grant.value.value);
  };

  const complete = async (
    readings: MonitoredInstance[],
    wasHidden: boolean,
    origin: string,
    options: GetOptions,
  ): Promise<MonitoredInstance[]> => {
    if (extensions()?.has(SCRIPTLET_EXTENSION) !== true) return readings;
    keyed ??= new Map(
      instances
        .lastKnown()
        .filter(mayHaveKeys)
        .map((each) => [identify(each), each]),
    );
    const known = keyed;
    const hasLoss = readings.some((each) => known.has(identify(each)) && lacksKeys(each));
    const isHidden = wasHidden || (hasLoss && (await askIfHidden(origin, options)));
    // An unchanged list is recognized by its identity.
    const result = isHidden
      ? readings.map((each) => (lacksKeys(each) ? asHidden(each, known.get(identify(each))) : each))
      : readings;
    for (const each of result.filter(isConfigured))
      if (mayHaveKeys(each)) known.set(identify(each), each);
      else known.delete(identify(each));
    return result;
  };

  const forgetDeleted = (listed: readonly MonitoredInstance[]): void => {
    if (keyed === undefined) return;
    const existing = new Set([...listed, ...instances.lastKnown()].map(identify));
    for (const id of keyed.keys()) if (!existing.has(id)) keyed.delete(id);
  };

  return {
    async one(reading, options) {
      const wasHidden = hidesUserKeys(snapshot().trust.grant);
      const response = await reading;
      if (!response.ok) return response;
      const { value, origin } = response.value;
      const [completed = value] = await complete([value], wasHidden, origin, options);
      return ok({ ...response.value, value: completed });
    },
    async all(reading, options) {
      const wasHidden = hidesUserKeys(snapshot().trust.grant);
      const response = await reading;
      if (!response.ok) return response;
      const value = await complete(response.value.value, wasHidden, response.value.origin, options);
      forgetDeleted(value);
      return ok({ ...response.value, value });
    },
  };
}
