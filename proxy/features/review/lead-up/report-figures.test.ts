import { expect, it } from 'vitest';
import type { LeadUpLine } from '#core/wire/lead-up.ts';
import { clockOf } from '../layout.ts';
import { leadUpSection } from './report-section.ts';

const line = (name: string, more: Partial<LeadUpLine> = {}): LeadUpLine => ({
  subject: { kind: 'member', name, member: name },
  fromMs: 0,
  stepMs: 1,
  values: [],
  before: { first: 0.62, last: 0.97 },
  ...more,
});

function reportOf(title: string, ...lines: LeadUpLine[]): string {
  const leadUp = {
    fromMs: 0,
    toMs: 1,
    charts: [{ metric: 'memory' as const, unit: 'share' as const, title, lines }],
  };
  return leadUpSection({ leadUp }, clockOf('UTC')).replaceAll('\u00a0', ' ');
}

it('names the instance beside a member', () => {
  const topInstance = { project: 'default', name: 'db', rank: 'largest', last: 2 ** 30, atMs: 0 } as const;
  expect(reportOf('Memory of h3', line('h3', { topInstance }))).toContain(
    '- Memory of h3: 62% to 97%. Largest: db, 1.00 GiB',
  );
});

it('lists several members, and labels their means', () => {
  expect(
    reportOf('Memory of 2 members', line('a', { beforeBasis: 'mean' }), line('b', { before: null })),
  ).toContain('- Memory of 2 members:\n  - a: 62% to 97% (means)\n  - b: too few values');
});
