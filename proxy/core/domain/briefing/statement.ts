import type { BriefingItem } from '#core/wire/briefing.ts';

/** Returns an item that states a status and has no problem behind it. */
export const statementOf = (level: BriefingItem['level'], title: string, detail = ''): BriefingItem => ({
  key: 'status',
  level,
  title,
  detail,
  members: [],
  sinceMs: null,
  instances: [],
  nextStep: null,
  evidence: [],
  problems: [],
});

export const isFaultItem = ({ level }: BriefingItem): boolean => level !== 'ok' && level !== 'notice';
