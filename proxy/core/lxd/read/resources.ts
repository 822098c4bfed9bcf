/** `GET /1.0/resources`: a server's hardware and memory usage. API extension `resources`. */

import { z } from 'zod';
import { validUsage } from '#core/domain/resources/usage.ts';
import { Hardware } from '#core/wire/hardware.ts';
import type { GetOptions, LxdClient } from '../client.ts';
import { type ReadResult, read } from './read.ts';

/**
 * Linux reports an unknown link speed, as in a virtual machine, as -1. It appears as an unsigned 16-bit or
 * 32-bit value.
 */
const UNKNOWN_SPEEDS: readonly (number | null)[] = [2 ** 16 - 1, 2 ** 32 - 1];

const withoutInvalidValues = ({ memory, network, ...hardware }: Hardware): Hardware => ({
  ...hardware,
  network: network && {
    ...network,
    cards: network.cards.map((card) => ({
      ...card,
      ports: card.ports.map((port) =>
        UNKNOWN_SPEEDS.includes(port.link_speed) ? { ...port, link_speed: null } : port,
      ),
    })),
  },
  memory: memory && {
    ...memory,
    used: validUsage(memory.used, memory.total),
    hugepages_used: validUsage(memory.hugepages_used, memory.hugepages_total),
    nodes: memory.nodes.map((node) => ({
      ...node,
      used: validUsage(node.used, node.total),
      hugepages_used: validUsage(node.hugepages_used, node.hugepages_total),
    })),
  },
});

const ResourcesSchema = z.pipe(Hardware, z.transform(withoutInvalidValues));

/** The queried server collects this data on every request, which takes 5 to 20 ms. */
export const fetchResources = (
  client: LxdClient,
  origin: string,
  options: GetOptions,
): ReadResult<Hardware> => read(client, origin, '/1.0/resources', ResourcesSchema, options);
