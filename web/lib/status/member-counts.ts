import type { ListedMember } from '~wire/api.ts';

export const STATE_LABELS: Readonly<Record<ListedMember['state'], string>> = {
  online: 'online',
  offline: 'down',
  evacuated: 'evacuated',
  attention: 'affected',
  unknown: 'unknown',
};
