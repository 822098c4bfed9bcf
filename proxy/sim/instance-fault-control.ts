import { z } from 'zod';
import { sleep } from '../core/util/clock.ts';
import { ControlError, faultWith, Config, InstanceRef, instanceNamed, Text } from './fault.ts';
import { noRequestor, startError } from './instances/boot.ts';
import { isUp } from './instances/instance.ts';
import type { Instance } from './instances/instance.ts';
import { seriesNames, withForced } from './instances/series.ts';
import type { SeriesName } from './instances/series.ts';
import { cpuSeconds } from './instances/usage.ts';
import { isTrue } from './permissions.ts';
import type { Cluster } from './request.ts';

const shop = { name: 'shop-1', project: 'web' };

const MAX_AUTORESTARTS_PER_MINUTE = 10;

const seriesValue = z.number().min(0).max(1e12).optional();
// oxlint-disable-next-line typescript/no-unsafe-type-assertion -- every name gets a field
const seriesOptions = Object.fromEntries(seriesNames.map((name) => [name, seriesValue])) as Record<
  SeriesName,
  typeof seriesValue
>;

/** Creates the control methods for changes that happen inside an instance, without a request. */
export function instanceFaults(cluster: Cluster) {
  const { instances, world, clock, seed } = cluster;
  /** The times of recent automatic restarts, by instance ID. */
  const autorestarts = new Map<number, number[]>();

  const running = (ref: InstanceRef): Instance => {
    const instance = instanceNamed(instances, ref);
    if (!isUp(instance)) throw new ControlError('not-possible', `instance ${ref.name} is not running`);
    return instance;
  };

  const runningVm = (ref: InstanceRef): Instance => {
    const instance = running(ref);
    if (instance.type === 'container')
      throw new ControlError('not-possible', `instance ${ref.name} is not a VM`);
    return instance;
  };

  const eventOptions = ({ memberId }: Instance) => {
    const member = world.get(memberId);
    return { requestor: member && noRequestor(member, cluster) };
  };

  const claimAutorestart = ({ id, config }: Instance): boolean => {
    if (world.version.product !== 'incus' || !isTrue(config['boot.autorestart'] ?? null)) return false;
    const recent = (autorestarts.get(id) ?? []).filter((atMs) => clock.nowMs() - atMs < 60_000);
    if (recent.length >= MAX_AUTORESTARTS_PER_MINUTE) return false;
    autorestarts.set(id, [...recent, clock.nowMs()]);
    return true;
  };

  const exit = (instance: Instance): void => {
    if (claimAutorestart(instance)) instances.restart(instance, eventOptions(instance));
    else
      instances.setStatus(instance, 'Stopped', { ...eventOptions(instance), isClean: true, cause: 'died' });
  };

  return {
    exitInstance: faultWith(
      'Stops an instance from inside, as when its init is killed. Incus restarts it if `boot.autorestart` is set.',
      shop,
      InstanceRef,
      (ref) => exit(running(ref)),
    ),
    killQemu: faultWith(
      'Kills the QEMU process of a VM. LXD 5.0 sends no event and keeps the last power state.',
      shop,
      InstanceRef,
      (ref) => {
        const instance = runningVm(ref);
        if (world.version.noticesKilledQemu) exit(instance);
        else instances.update(instance, { status: 'Stopped', stopCause: 'killed' });
      },
    ),
    hangQemu: faultWith(
      'Freezes the QEMU process of a VM, or resumes it. Requests that need its state wait.',
      { ...shop, on: true },
      z.strictObject({ ...InstanceRef.shape, on: z.boolean() }),
      ({ on, ...ref }) => void instances.update(runningVm(ref), { isHung: on }),
    ),
    rebootInstance: faultWith(
      'Restarts an instance from inside. Repeat it for a restart loop.',
      shop,
      InstanceRef,
      async (ref) => {
        const instance = running(ref);
        const options = eventOptions(instance);
        if (world.version.product === 'incus') return instances.restart(instance, options);
        // On LXD, a reboot looks like a power-off until the instance runs again.
        const stopped = instances.update(instance, {
          status: 'Stopped',
          stopCause: 'died',
          lastPower: 'STOPPED',
        });
        instances.emit('shutdown', stopped, options);
        await sleep(clock, world.timings[instance.type === 'container' ? 'containerRebootMs' : 'vmRebootMs']);
        const current = instances.find(instance.project, instance.name);
        if (current?.status !== 'Stopped' || world.get(current.memberId)?.responsive !== true) return;
        if (startError(current, cluster) === '') instances.restart(current, options);
      },
    ),
    oomKill: faultWith(
      'Increments the OOM counter of a running instance. The counter disappears when the instance stops, and a VM always reports 0.',
      shop,
      InstanceRef,
      (ref) => {
        const instance = running(ref);
        instances.update(instance, { oomKills: instance.oomKills + 1 });
      },
    ),
    setInstanceUsage: faultWith(
      'Sets the CPU load in cores, the memory usage in bytes, or any other figure under [Instance usage](#instance-usage).',
      { ...shop, cores: 1.5, memoryBytes: 536_870_912, sentBytesPerSecond: 5_000_000 },
      z.strictObject({
        ...InstanceRef.shape,
        cores: z.number().min(0).max(1024).optional(),
        memoryBytes: z.int().min(0).optional(),
        sizeBytes: z.int().min(0).optional(),
        ...seriesOptions,
      }),
      ({ cores, memoryBytes, sizeBytes, ...options }) => {
        const instance = instanceNamed(instances, options);
        const sinceMs = clock.nowMs();
        const seconds = cpuSeconds(instance, seed, sinceMs);
        instances.update(instance, {
          forcedCpu: cores === undefined ? instance.forcedCpu : { cores, sinceMs, seconds },
          memoryUsage: memoryBytes ?? instance.memoryUsage,
          diskUsage: sizeBytes ?? instance.diskUsage,
          forcedSeries: withForced(instance, seed, options, sinceMs),
        });
      },
    ),
    setStopTime: faultWith(
      'Sets how long an instance takes to stop when its host shuts down.',
      { name: 'shop-1', project: 'web', seconds: 27 },
      InstanceRef.extend({ seconds: z.number().min(0).max(3600) }),
      ({ seconds, ...ref }) => void instances.update(instanceNamed(instances, ref), { stopS: seconds }),
    ),
    setStartError: faultWith(
      'Makes every start of an instance fail with `error`. An empty string resets it. `log` is the error in `lxc.log`. With `failsLate`, the server stops the instance again, as after the failure of a proxy device.',
      { ...shop, error: 'Failed to mount the root disk' },
      z.strictObject({
        ...InstanceRef.shape,
        error: Text,
        log: Text.optional(),
        failsLate: z.boolean().optional(),
      }),
      ({ error, log, failsLate, ...ref }) =>
        void instances.update(instanceNamed(instances, ref), { startError: error, startLog: log, failsLate }),
    ),
    setLastStart: faultWith(
      "Sets the time of an instance's last start, without a restart.",
      { ...shop, atMs: 1_790_000_000_000 },
      z.strictObject({ ...InstanceRef.shape, atMs: z.number().min(0) }),
      ({ atMs, ...ref }) => {
        const instance = instanceNamed(instances, ref);
        instances.update(instance, { lastUsedAtMs: atMs, createdAtMs: Math.min(instance.createdAtMs, atMs) });
      },
    ),
    failSnapshots: faultWith(
      'Makes the scheduled snapshots of an instance fail. `days` backdates the failure and the last start.',
      { ...shop, days: 3 },
      z.strictObject({ ...InstanceRef.shape, days: z.number().min(0).max(3650).optional() }),
      ({ days = 0, ...ref }) => {
        const instance = instanceNamed(instances, ref);
        const fromMs = clock.nowMs() - days * 86_400_000;
        instances.update(instance, {
          snapshotFailure: { fromMs, toMs: Infinity },
          lastUsedAtMs: instance.lastUsedAtMs && Math.min(instance.lastUsedAtMs, fromMs),
        });
      },
    ),
    repairSnapshots: faultWith(
      'Lets the next scheduled snapshot of an instance succeed.',
      shop,
      InstanceRef,
      (ref) => {
        const instance = instanceNamed(instances, ref);
        const { snapshotFailure: failure } = instance;
        if (failure) instances.update(instance, { snapshotFailure: { ...failure, toMs: clock.nowMs() } });
      },
    ),
    configureInstance: faultWith(
      'Merges keys into the config of an instance. An empty value removes a key.',
      { ...shop, config: { 'boot.autostart': 'true' } },
      z.strictObject({ ...InstanceRef.shape, config: Config }),
      ({ config, ...ref }) =>
        instances.emit('updated', instances.configure(instanceNamed(instances, ref), config), {}),
    ),
  };
}
