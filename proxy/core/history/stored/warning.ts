/**
 * The history record for a warning, stored with kind `warning` under its UUID. Warning start and end events
 * use the same schema.
 */

import { Warning } from '#core/wire/warning.ts';

export const WarningFact = Warning;
