import { describe, expect, it } from 'vitest';
import { fileWith, parse } from '../core/config/testing/settings.ts';
import { checkConfigChange } from './config-change.ts';

/** The demo configuration that results from this file content. */
function demo(yaml: string | null) {
  const read = parse(yaml);
  if (!read.ok) throw new Error('the test configuration is invalid');
  return read.config;
}

describe('changed settings', () => {
  it('are applied if the address is unchanged', () => {
    expect(checkConfigChange(demo(null), parse(fileWith()))).toMatchObject({
      ok: true,
      value: { clusters: [{ name: 'prod' }] },
    });
  });

  it.each([
    ['are invalid', parse(fileWith({ clientKey: '' })), /^the configuration is invalid: rollcall\.yaml:\d+/],
    [
      'change the listen address',
      parse(`listen: 127.0.0.1:9999\n${fileWith()}`),
      /^listen is now 127\.0\.0\.1:9999 .* started with 127\.0\.0\.1:8484$/,
    ],
    ['enable TLS', parse(`tls:\n  cert: own.crt\n  key: own.key\n${fileWith()}`), /^tls has changed/],
  ])('are not applied when they %s', (_, read, why) => {
    expect(checkConfigChange(demo(null), read)).toEqual({ ok: false, error: expect.stringMatching(why) });
  });
});
