export const instanceStatusCodes = { Running: 103, Stopped: 102, Frozen: 110, Error: 112 } as const;
export type InstanceStatus = keyof typeof instanceStatusCodes;
export const instanceTypes = ['container', 'virtual-machine'] as const;
export type InstanceType = (typeof instanceTypes)[number];

/** An instance, as a record of facts; its configuration is made of them when it is shown. */
export type Instance = {
  id: number;
  name: string;
  project: string;
  type: InstanceType;
  /** As its member would say it: one whose member is away reads Error whatever this is. */
  status: InstanceStatus;
  /** The member that it is on. */
  memberId: number;
  /** The storage pool of its root disk. */
  pool: string;
  description: string;
  ephemeral: boolean;
  createdAtMs: number;
  /** When it was last started; null: never. */
  lastUsedAtMs: number | null;
  architecture: string;
  /** Overrides the generated config. An empty value removes a generated key. */
  config: Readonly<Record<string, string>>;
  /** Added to the generated root disk and NIC, or replacing them by name. */
  devices: Readonly<Record<string, Device>>;
  /** `volatile.last_state.power`. */
  lastPower: 'RUNNING' | 'STOPPED';
  /** Bytes in use while it is up. Null: a seeded value. */
  memoryUsage: number | null;
};

export type Device = Record<string, string>;

/** The servers treat a frozen instance as running, and one in the Error state as stopped. */
export const isUp = ({ status }: Pick<Instance, 'status'>): boolean =>
  status === 'Running' || status === 'Frozen';

/** Its path, with the project unless that is the default one, as lists and events have it. */
export function pathOfInstance({ name, project }: Pick<Instance, 'name' | 'project'>): string {
  const path = `/1.0/instances/${encodeURIComponent(name)}`;
  return project === 'default' ? path : `${path}?project=${encodeURIComponent(project)}`;
}
