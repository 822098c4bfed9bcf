/**
 * The history record for a member's hardware, stored with kind `hardware` under the member's name. Used
 * memory and current CPU frequencies are always null. Every field has a default, because machines vary widely
 * in the fields they report.
 */

import * as z from 'zod/mini';
import { hardwareSchema } from '#core/wire/hardware.ts';
import { StoredPart } from './part.ts';

/** Unlike in the API, an invalid value fails the parse, so that a damaged row is reported. */
const StoredHardware = hardwareSchema({
  text: z._default(z.string(), ''),
  number: z._default(z.nullable(z.number()), null),
  flag: z._default(z.nullable(z.boolean()), null),
  list: (item) => z._default(z.array(item), []),
  maybe: (part) => z._default(z.nullable(part), null),
  map: (value) => z._default(z.record(z.string(), value), {}),
});

export const HardwareFact = z.object({ part: StoredPart, value: z.nullable(StoredHardware) });
export type HardwareFact = z.infer<typeof HardwareFact>;
