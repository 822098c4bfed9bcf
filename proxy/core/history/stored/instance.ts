/** The history record for an instance, stored with kind `instance@MEMBER` and name `PROJECT/NAME`. */

import * as z from 'zod/mini';
import { MonitoredInstance } from '#core/wire/placement.ts';

/** A null in `settings` stands for a value that can hold a secret. */
export const InstanceFact = z.omit(MonitoredInstance, {
  currentAddresses: true,
  newestSnapshot: true,
  newestBackup: true,
  replica: true,
  watched: true,
  disks: true,
  userDigests: true,
  userConfig: true,
});

/**
 * The addresses that a watched instance is expected to have, stored with kind `addresses` and name `PROJECT/NAME`. The
 * main one comes first. `networks` tells a network that was removed on purpose, and `createdAtMs` a new instance.
 */
export const AddressesFact = z.object({
  project: z.string(),
  name: z.string(),
  createdAtMs: z.nullable(z.number()),
  networks: z.array(z.string()),
  addresses: z.array(z.string()),
});
export type AddressesFact = z.infer<typeof AddressesFact>;
