import type { Member } from '../member.ts';

/** A custom storage volume. `memberId` is null if the volume is in a shared pool. */
export type Volume = {
  name: string;
  project: string;
  pool: string;
  memberId: number | null;
  createdAtMs: number;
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
