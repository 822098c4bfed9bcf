/**
 * URL state of the availability panel: the view (`?availability=calendar`) and sort order (`?by=unknown`).
 */

import { enumParam, sortParam } from '#web/core/url/param.ts';

/** The table covers the displayed range. The calendar has one square for each recent day. */
export const AVAILABILITY_FORMS = ['table', 'calendar'] as const;
export const AVAILABILITY_FORM = enumParam('availability', AVAILABILITY_FORMS);

export const AVAILABILITY_COLUMNS = [
  'name',
  'answering',
  'silent',
  'unknown',
  'online',
  'offline',
  'evacuated',
] as const;
export type AvailabilityColumn = (typeof AVAILABILITY_COLUMNS)[number];

/**
 * The default order is most missed probes, then lowest uptime, then name. Problem columns start in descending
 * order.
 */
export const AVAILABILITY_SORT = sortParam('by', AVAILABILITY_COLUMNS, { column: null, descending: false }, [
  'silent',
  'unknown',
  'offline',
  'evacuated',
]);
