import { describe, expect, it } from 'vitest';
import { JOIN_TOKEN, SECRET, UNPACKING } from '#core/lxd/redact/testing/frames.ts';
import { createUserKeys } from '#core/lxd/user-keys.ts';
import { REDACTIONS, redactBody } from './response.ts';

const USER_KEYS = createUserKeys('a private key');

const redact = (kind: 'server' | 'operations' | 'operation' | 'members', json: unknown): unknown => {
  const redaction = REDACTIONS[kind];
  if (redaction === undefined) throw new Error(`${kind} is forwarded as it is`);
  const redacted = redactBody(Buffer.from(JSON.stringify(json)), redaction, USER_KEYS);
  return redacted === null ? null : JSON.parse(redacted.toString());
};
const envelope = (metadata: unknown) => ({
  type: 'sync',
  status: 'Success',
  status_code: 200,
  operation: '',
  error_code: 0,
  error: '',
  metadata,
});

describe('GET /1.0', () => {
  it('keeps the fields that clients need and empties the configuration', () => {
    const kept = {
      api_extensions: ['clustering'],
      api_status: 'stable',
      api_version: '1.0',
      auth: 'trusted',
      auth_methods: ['tls'],
      public: false,
      environment: { server: 'lxd', server_name: 'node-1' },
    };
    const config = { 'core.trust_password': 'hunter2', 'loki.auth.password': 'hunter3' };
    const later = { auth_user_name: 'ab12', secrets: 'hunter4' };
    expect(redact('server', envelope({ ...kept, config, ...later }))).toEqual(
      envelope({ ...kept, config: {} }),
    );
  });

  it('accepts the response for an untrusted client', () => {
    expect(redact('server', envelope({ auth: 'untrusted', api_version: '1.0' }))).toEqual(
      envelope({ auth: 'untrusted', api_version: '1.0', config: {} }),
    );
  });
});

describe('operations', () => {
  const { metadata: _secret, ...token } = JOIN_TOKEN;

  it('stay grouped by status, without secrets', () => {
    const listed = { running: [UNPACKING, JOIN_TOKEN], success: [] };
    expect(redact('operations', envelope(listed))).toEqual(
      envelope({ running: [UNPACKING, { ...token, metadata: null }], success: [] }),
    );
  });

  it('keep only valid operation paths in a path list', () => {
    const path = `/1.0/operations/${JOIN_TOKEN.id}`;
    const listed = { running: [path, `${path}/websocket?secret=${SECRET}`, SECRET, 5, null, {}] };
    expect(redact('operations', envelope(listed))).toEqual(envelope({ running: [path] }));
  });

  it('may be empty or null', () => {
    expect([{}, null].map((none) => redact('operations', envelope(none)))).toEqual([
      envelope({}),
      envelope({}),
    ]);
  });

  it('are dropped under a key that is not a status', () => {
    const listed = { [SECRET]: [UNPACKING], 'operation created': [], __proto__: null };
    expect(redact('operations', envelope(listed))).toEqual(envelope({ 'operation created': [] }));
  });

  it('are rejected if the list is malformed', () => {
    for (const other of [[], SECRET, { running: SECRET }, undefined])
      expect(redact('operations', envelope(other))).toBeNull();
  });

  it('are redacted when fetched individually', () => {
    expect(redact('operation', envelope(JOIN_TOKEN))).toEqual(envelope({ ...token, metadata: null }));
    expect(redact('operation', envelope({ secret: SECRET }))).toBeNull();
  });
});

describe('envelope redaction', () => {
  it('strips metadata and unknown fields from an error', () => {
    const error = {
      type: 'error',
      error_code: 403,
      error: 'not authorized',
      metadata: { config: { a: 'b' } },
      more: SECRET,
    };
    const { more: _more, ...rest } = error;
    for (const kind of ['server', 'operations', 'operation'] as const)
      expect(redact(kind, error)).toEqual({ ...rest, metadata: null });
  });

  it('keeps only known envelope fields', () => {
    expect(redact('operations', { ...envelope({}), more: SECRET })).toEqual(envelope({}));
  });

  it.each([
    ['a list', []],
    ['null', null],
    ['a string', 'sync'],
    ['an object', { config: { secret: 'x' } }],
    ['another type', { ...envelope({ config: { secret: 'x' } }), type: 'async' }],
    ['an operation URL', { ...envelope({}), operation: `/1.0/operations/${JOIN_TOKEN.id}` }],
    ['a list as metadata', envelope([{ config: {} }])],
    ['no metadata', { ...envelope(null), metadata: undefined }],
  ])('rejects an invalid envelope: %s', (_what, json) => {
    expect(redact('server', json)).toBeNull();
  });

  it('rejects invalid JSON', () => {
    const redaction = (metadata: unknown): object => ({ metadata });
    expect(redactBody(Buffer.from('{"type":"sync"'), redaction, USER_KEYS)).toBeNull();
    expect(redactBody(Buffer.alloc(0), redaction, USER_KEYS)).toBeNull();
  });
});

it('rejects a list of members if it cannot hide the values of one', () => {
  expect(redact('members', envelope([{ config: null }, {}]))).toEqual(envelope([{ config: null }, {}]));
  expect(redact('members', envelope([{}, { config: { 'user.ipmi': [SECRET] } }]))).toBeNull();
});
