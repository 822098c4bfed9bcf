import { expect, test } from 'vitest';
import { COMMANDS } from '../proxy/core/cli/commands.ts';
import { formatManPage } from './man-page.ts';

const page = formatManPage('1.0.0', new Date(0));

test('the manual page lists every command with its options', () => {
  const sections = page.replaceAll('\\-', '-').split('\n.SS ');
  for (const { name, options } of COMMANDS) {
    const section = sections.find((text) => text.startsWith(`rollcall ${name} [`));
    expect(section).toBeDefined();
    for (const option of options) expect(section).toContain(`\\fB--${option}`);
  }
});

test('no help text becomes a roff request', () => {
  expect(new Set(page.match(/^[.']\S*/gm))).toEqual(new Set(['.TH', '.nh', '.ad', '.SH', '.SS', '.TP']));
});
