import type { Member } from './member.ts';
import { joinPreseed } from './preseed.ts';

/** Tracks a cluster's current members, in join order, and its removed ones. */
export type Roster = {
  readonly present: readonly Member[];
  /** Includes removed members. Throws for an unknown name. */
  named(name: string): Member;
  /** The member that runs admin commands: the first running one, preferably not `subject`. */
  agent(subject?: string): Member;
  /** Issues a join token and joins a standalone daemon with it. */
  join(member: Member): Promise<void>;
  remove(name: string): void;
};

export function makeRoster(founder: Member): Roster {
  let present: readonly Member[] = [founder];
  let removed: readonly Member[] = [];

  const agent = (subject?: string) => {
    const able = present.filter((each) => each.daemon.state === 'running');
    const chosen = able.find((each) => each.name !== subject) ?? able[0];
    if (!chosen) throw new Error('no member of the cluster is running');
    return chosen;
  };
  const named = (name: string) => {
    const found = [...present, ...removed].find((each) => each.name === name);
    if (!found) throw new Error(`the cluster has no member ${name}`);
    return found;
  };

  return {
    get present() {
      return present;
    },
    named,
    agent,
    async join(member) {
      const output = await agent().client(['cluster', 'add', member.name, '--quiet']);
      // LXD prints a sentence before the token, even with --quiet.
      const token = output.trim().split('\n').at(-1) ?? '';
      await member.init(joinPreseed(member.address, token));
      present = [...present, member];
    },
    remove(name) {
      removed = [...removed, named(name)];
      present = present.filter((each) => each.name !== name);
    },
  };
}
