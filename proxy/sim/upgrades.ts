import type { Member } from './member.ts';
import type { VersionGap } from './status.ts';
import type { SimulatedVersion } from './versions.ts';

/**
 * Tracks a rolling upgrade. An upgraded member waits for the others before it serves requests, but still
 * sends heartbeats and votes.
 */
export class Upgrades {
  readonly #members: () => readonly Member[];
  readonly #isEvacuated: (member: Member) => boolean;
  /** The number of upgrades that the database has been migrated to. */
  #schema = 0;
  /** Resolves at the next migration. */
  #isOver = Promise.withResolvers<void>();
  /**
   * Used to skip version comparisons until the first upgrade. With 1,000 members, they add a second to each
   * member list request.
   */
  #hasStarted = false;
  /** Unless the database schema changes, an upgraded Incus serves requests at once. The others are still Blocked. */
  changesSchema = true;

  constructor(members: () => readonly Member[], isEvacuated: (member: Member) => boolean) {
    this.#isEvacuated = isEvacuated;
    this.#members = members;
  }

  get schema(): number {
    return this.#schema;
  }

  /** Evacuated members count here, so a member can be Blocked while it serves (`ToAPI` in lxd/db/node.go). */
  gapOf(member: Member): VersionGap {
    if (!this.#hasStarted) return undefined;
    const counts = this.#members().map(({ upgrades }) => upgrades);
    const newest = Math.max(...counts);
    if (counts.every((count) => count === newest)) return undefined;
    return member.upgrades === newest ? 'newer' : 'older';
  }

  /**
   * Upgrades the member to the newest version in the cluster. If it already runs that version, it is upgraded
   * to the next one.
   */
  upgrade(member: Member): void {
    this.#hasStarted = true;
    const newest = Math.max(...this.#members().map(({ upgrades }) => upgrades));
    member.upgrades = member.upgrades < newest ? newest : newest + 1;
    this.checkComplete();
  }

  /** Upgrades all members to the newest version in the cluster. */
  finish(): void {
    const newest = Math.max(...this.#members().map(({ upgrades }) => upgrades));
    for (const member of this.#members()) member.upgrades = newest;
    this.checkComplete();
  }

  isWaiting(member: Member): boolean {
    return this.changesSchema && member.upgrades > this.#schema;
  }

  /** The others have migrated the database without this member, which can no longer use it. */
  isLeftBehind(member: Member): boolean {
    return this.changesSchema && member.upgrades < this.#schema;
  }

  /** Resolves immediately unless the member is waiting for others to upgrade. */
  async whenServing(member: Member): Promise<void> {
    if (this.isWaiting(member)) await this.#isOver.promise;
  }

  /**
   * Migrates the database once only evacuated members are outdated (`selectNodesVersions` in db/cluster/query.go
   * of LXD and Incus). Call this after a removal or an evacuation too.
   */
  checkComplete(): void {
    const members = this.#members();
    const newest = Math.max(...members.map(({ upgrades }) => upgrades));
    if (members.some((member) => member.upgrades < newest && !this.#isEvacuated(member))) return;
    this.#schema = newest;
    this.#isOver.resolve();
    this.#isOver = Promise.withResolvers();
  }
}

/** The reported version, for example `6.9`, or `6.10` after one upgrade. */
export function serverVersionOf({ upgrades }: Member, { serverVersion }: SimulatedVersion): string {
  if (upgrades === 0) return serverVersion;
  const parts = serverVersion.split('.');
  return [...parts.slice(0, -1), Number(parts.at(-1)) + upgrades].join('.');
}
