import { z } from 'zod';
import { ControlError, fault, Name } from './fault.ts';
import type { Node } from './fleet.ts';
import { dropPackets } from './power.ts';
import type { Cluster } from './request.ts';

const example = { member: 'node-2', on: true };

/** Creates the control methods for network faults. `nodeNamed` throws for an unknown member. */
export function connectionFaults(
  { world, events, clock, delays }: Cluster,
  nodeNamed: (name: string) => Node,
) {
  let areEventsLost = false;
  events.reaches = (location, member) => {
    if (areEventsLost) return false;
    if (location === member.name) return true;
    const { isPartitioned = false, hasEventConnection = true } = world.find(location) ?? {};
    return hasEventConnection && !isPartitioned && !member.isPartitioned;
  };

  return {
    partition: fault(
      'Cuts the member off from the other members. Clients still reach it.',
      example,
      z.tuple([Name, z.boolean()]),
      (name, on) => {
        const { member } = nodeNamed(name);
        if (on && !world.members().some((other) => other !== member && other.role === 'voter'))
          throw new ControlError('not-possible', `${name} is the only voter. Partition the others instead.`);
        world.setPartitioned(member, on);
      },
    ),
    blockPath: fault(
      'Drops the traffic between clients and the member. Other members still reach it.',
      example,
      z.tuple([Name, z.boolean()]),
      async (name, on) => {
        const { member, daemon } = nodeNamed(name);
        member.isPathBlocked = on;
        if (member.isHostOff || member.frozen) return;
        if (on) await dropPackets(daemon, clock);
        else if (member.power === 'down') await daemon.close();
        else daemon.thaw();
      },
    ),
    setDisorder: fault(
      'Delays each event and instance list by a random time of up to `ms`, which reorders them. 0 resets it.',
      { ms: 200 },
      z.tuple([z.int().min(0).max(600_000)]),
      (ms) => {
        delays.maxMs = ms;
      },
    ),
    setInstanceLists: fault(
      'Makes instance lists with recursion `slow` (20 s), `failing` or `normal`.',
      { state: 'slow' },
      z.tuple([z.enum(['normal', 'slow', 'failing'])]),
      (state) => {
        delays.instanceLists = state;
      },
    ),
    omitFromLists: fault(
      "Makes an LXD identity's lists of instances, projects and networks take 3 s, and succeed without this share of their items.",
      { share: 0.5 },
      z.tuple([z.number().min(0).max(1)]),
      (share) => {
        delays.omittedShare = share;
      },
    ),
    loseEvents: fault(
      'Drops all events while their sockets stay open.',
      { on: true },
      z.tuple([z.boolean()]),
      (on) => {
        areEventsLost = on;
      },
    ),
  };
}
