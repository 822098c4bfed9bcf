import type { ActivityKind } from '~wire/activity.ts';

export const KIND_LABELS: Readonly<Record<ActivityKind, string>> = {
  failed: 'Failed',
  'data-removed': 'Data removed',
  'less-protection': 'Less protection',
  access: 'Access',
  edit: 'Edits',
  'start-stop': 'Starts and stops',
  host: 'Hosts',
  other: 'Other',
  routine: 'Routine',
};
