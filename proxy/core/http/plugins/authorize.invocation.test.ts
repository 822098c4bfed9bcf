import { afterEach, expect, it, vi } from 'vitest';

afterEach(() => {
  // Other test files share the module cache.
  vi.resetModules();
});

it.each([
  ['docker compose exec rollcall rollcall', 'with docker compose exec rollcall rollcall token create NAME'],
  ['sudo /opt/private/rollcall', 'with sudo rollcall token create NAME'],
])('the error for an invalid token shows the command for %s, without paths', async (command, expected) => {
  vi.stubEnv('ROLLCALL_COMMAND', command);
  vi.resetModules();
  const { TOKEN_REFUSED } = await import('./authorize.ts');
  expect(TOKEN_REFUSED.remedy).toContain(expected);
});
