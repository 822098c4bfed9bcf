export const instanceStatusCodes = {
  Running: 103,
  Stopped: 102,
  Frozen: 110,
  Error: 112,
  Ready: 113,
} as const;
export type InstanceStatus = keyof typeof instanceStatusCodes;
export const instanceTypes = ['container', 'virtual-machine'] as const;
export type InstanceType = (typeof instanceTypes)[number];

/**
 * Why an instance stopped, which the API does not expose. A stop by an evacuation or restore is `planned`,
 * and becomes `failed-work` if that operation fails or the restore leaves the instance stopped. A VM is `killed`
 * if the server did not notice its end, and `paused` if its pool ran out of space. A stop on request becomes
 * `start-failed` if a user then fails to start the instance.
 */
export type StopCause =
  | 'requested'
  | 'planned'
  | 'failed-work'
  | 'host'
  | 'died'
  | 'killed'
  | 'paused'
  | 'start-failed';

/** Returns the mean of a value between two times. A counter's mean is per second. */
export type Curve = (fromMs: number, toMs: number) => number;

/** What an instance uses while it runs. `series` is keyed by the names in `SERIES`. */
export type Workload = {
  cpuCores: Curve;
  memoryBytes: Curve;
  sizeBytes: (atMs: number) => number;
  series: Readonly<Record<string, Curve>>;
};

/** The stored state of an instance. Its full configuration is generated on request. */
export type Instance = {
  id: number;
  name: string;
  /** Set by the first rename, so that generated values such as `volatile.uuid` stay the same. */
  originalName?: string;
  project: string;
  type: InstanceType;
  /** The actual status. The API reports Error instead while the member is unreachable. */
  status: InstanceStatus;
  /** Undefined unless the instance is stopped, and was running or has failed to start. */
  stopCause?: StopCause | undefined;
  /** Set while the QEMU process of a running VM does not respond. */
  isHung?: boolean;
  /** How long the guest takes to stop when its host shuts down, in simulated seconds. */
  stopS?: number;
  /** Overrides `status` in API responses during a live migration. */
  shownAs?: InstanceStatus | 'absent' | undefined;
  memberId: number;
  /** The storage pool of its root disk. */
  pool: string;
  description: string;
  ephemeral: boolean;
  createdAtMs: number;
  /** Time of the last start, or null if never started. */
  lastUsedAtMs: number | null;
  architecture: string;
  /** Overrides the generated config. An empty value removes a generated key. */
  config: Readonly<Record<string, string>>;
  /**
   * Devices in addition to the generated root disk and NIC. A device with the same name replaces the
   * generated one.
   */
  devices: Readonly<Record<string, Device>>;
  /** The value of the `volatile.last_state.power` config key. */
  lastPower: 'RUNNING' | 'STOPPED';
  /** Replaces the usage that is generated from the seed. Injected values still take precedence. */
  workload?: Workload;
  /** Memory usage in bytes while the instance is running. If null, a value is generated from the seed. */
  memoryUsage: number | null;
  /** The bytes in use on the root disk. If null, a value is generated from the seed. */
  diskUsage: number | null;
  /** An injected CPU load, and the CPU time used before it. If null, the load is generated from the seed. */
  forcedCpu: { cores: number; sinceMs: number; seconds: number } | null;
  /** Injected rates and values, by their names in `SERIES`. `total` is what a counter had reached at `sinceMs`. */
  forcedSeries: Readonly<Record<string, { value: number; sinceMs: number; total: number }>>;
  /** Processes killed for lack of memory since the last start. */
  oomKills: number;
  /** If not empty, every start fails with this error. */
  startError: string;
  /** The error that a failed start writes to `lxc.log`. */
  startLog?: string | undefined;
  /** Set if that start fails only once the instance runs, so that the server has to stop it again. */
  failsLate?: boolean | undefined;
  /** The period in which scheduled snapshots fail. */
  snapshotFailure?: { fromMs: number; toMs: number };
  /** The names of the backups that the server stores. */
  backups?: readonly string[];
};

export const withoutFaults = {
  forcedCpu: null,
  forcedSeries: {},
  diskUsage: null,
  oomKills: 0,
  startError: '',
} as const;

export type Device = Record<string, string>;

/** The servers treat a Frozen or Ready instance as running, and one in the Error state as stopped. */
export const isUp = ({ status }: Pick<Instance, 'status'>): boolean =>
  status === 'Running' || status === 'Frozen' || status === 'Ready';

/**
 * Returns the instance's API path as it appears in lists and events, with `?project=` unless the project is
 * `default`.
 */
export function pathOfInstance({ name, project }: Pick<Instance, 'name' | 'project'>): string {
  const path = `/1.0/instances/${encodeURIComponent(name)}`;
  return project === 'default' ? path : `${path}?project=${encodeURIComponent(project)}`;
}
