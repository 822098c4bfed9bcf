import type { Member } from '../member.ts';

/** A custom storage volume. `memberId` is null if the volume is in a shared pool. */
export type Volume = {
  name: string;
  project: string;
  pool: string;
  memberId: number | null;
  createdAtMs: number;
  /** 0 stands for a pool that does not measure it. */
  usedBytes: number;
  /** `migration.follow_instance` */
  followsInstance?: boolean;
};

export class Volumes {
  #all: Volume[] = [];

  list(): readonly Volume[] {
    return this.#all;
  }

  add(volume: Volume): void {
    this.#all.push(volume);
  }

  /** Drops the volumes of a member that was removed. */
  forget(member: Member): void {
    this.#all = this.#all.filter(({ memberId }) => memberId !== member.id);
  }
}
