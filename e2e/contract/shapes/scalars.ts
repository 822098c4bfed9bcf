import * as z from 'zod/mini';

/** RFC 3339, with up to nine decimals and any offset. The years 1 and 1970 mean "never". */
export const Timestamp = z.iso.datetime({ offset: true });

export const Config = z.record(z.string(), z.string());
