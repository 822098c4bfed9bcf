import { describe, expect, it } from 'vitest';
import { toEvent } from './events.ts';

const timestamp = '2026-11-23T10:57:27.217897438Z';
const atMs = Date.parse(timestamp);
const NOW_MS = atMs + 50;
const SECRET = 'd1ff1cu1t'.repeat(7);

const lifecycle = (metadata: object, differs: object = {}) => ({
  type: 'lifecycle',
  timestamp,
  location: 'lxd-1',
  project: 'default',
  metadata: { action: 'instance-started', source: '/1.0/instances/web-1', ...metadata },
  ...differs,
});

describe('a lifecycle event', () => {
  it('includes the action, subject, location and requestor', () => {
    const requestor = { username: 'root', protocol: 'unix', address: '@' };
    expect(toEvent(lifecycle({ requestor, context: { secret: SECRET } }), NOW_MS)).toEqual({
      type: 'lifecycle',
      event: {
        atMs,
        action: 'instance-started',
        source: '/1.0/instances/web-1',
        subject: 'web-1',
        project: 'default',
        location: 'lxd-1',
        requestor,
      },
    });
  });

  it.each([
    ['/1.0/instances/web-1?project=shop', '/1.0/instances/web-1', 'web-1', 'shop'],
    ['/1.0/cluster/members/rack%201', '/1.0/cluster/members/rack%201', 'rack 1', 'default'],
    ['/1.0/instances/%E0%A4%A', '/1.0/instances/%E0%A4%A', '%E0%A4%A', 'default'],
    ['', '', '', 'default'],
  ])('takes its subject and project from the source %s', (given, source, subject, project) => {
    expect(toEvent(lifecycle({ source: given }), NOW_MS)).toMatchObject({
      event: { source, subject, project },
    });
  });

  it('uses the project field of the metadata', () => {
    const frame = lifecycle({ name: 'web-1', project: 'shop' });
    expect(toEvent(frame, NOW_MS)).toMatchObject({ event: { project: 'shop' } });
  });

  it.each(['2031-01-01T00:00:00Z', '2019-01-01T00:00:00Z'])(
    "uses the arrival time if the member's clock is wrong: %s",
    (wrong) => {
      expect(toEvent(lifecycle({}, { timestamp: wrong }), NOW_MS)).toMatchObject({ event: { atMs: NOW_MS } });
    },
  );

  it('defaults to the arrival time, and to null for other missing fields', () => {
    const frame = lifecycle({}, { timestamp: undefined, location: undefined, project: '' });
    expect(toEvent(frame, NOW_MS)).toMatchObject({
      event: { atMs: NOW_MS, location: null, project: null, requestor: null },
    });
  });
});

describe('an operation event', () => {
  const operation = {
    id: 'a',
    class: 'token',
    description: 'Executing operation',
    created_at: timestamp,
    updated_at: timestamp,
    status: 'Running',
    status_code: 103,
    resources: { cluster: null, instances: ['/1.0/instances/c1'], containers: ['/1.0/containers/c1'] },
    metadata: { secret: SECRET, addresses: ['10.0.0.1'], request: { name: SECRET } },
    may_cancel: true,
    err: '',
    location: 'none',
  };

  it('keeps its valid fields if others are malformed', () => {
    const resources = { instances: ['/1.0/instances/c1', null], networks: 5 };
    const frame = { type: 'operation', timestamp, location: 5, metadata: { ...operation, resources } };
    expect(toEvent(frame, NOW_MS)).toMatchObject({ operation: { subjects: ['/1.0/instances/c1'] } });
    expect(toEvent(lifecycle({ project: 5 }, { location: {} }), NOW_MS)).toMatchObject({
      event: { subject: 'web-1', location: null },
    });
  });

  it("is shifted to the proxy's time if the member's clock is wrong", () => {
    const metadata = {
      ...operation,
      created_at: '2031-01-01T00:00:00Z',
      updated_at: '2031-01-01T00:00:07Z',
    };
    const frame = { type: 'operation', timestamp: '2031-01-01T00:00:07Z', metadata };
    expect(toEvent(frame, NOW_MS)).toMatchObject({
      atMs: NOW_MS,
      operation: { createdAtMs: NOW_MS - 7000, updatedAtMs: NOW_MS },
    });
  });

  it('keeps only the displayed fields and drops secrets', () => {
    const event = toEvent({ type: 'operation', timestamp, metadata: operation }, NOW_MS);
    expect(event).toEqual({
      type: 'operation',
      atMs,
      operation: {
        id: 'a',
        class: 'token',
        description: 'Executing operation',
        status: 'Running',
        status_code: 103,
        location: 'none',
        may_cancel: true,
        err: '',
        createdAtMs: atMs,
        updatedAtMs: atMs,
        progress: null,
        subjects: ['/1.0/instances/c1'],
        requestor: null,
      },
    });
    expect(JSON.stringify(event)).not.toContain(SECRET);
  });

  it('takes its subject from entity_url on LXD 6', () => {
    const metadata = {
      ...operation,
      class: 'task',
      resources: {},
      metadata: { entity_url: '/1.0/instances/c1?project=web', secret: SECRET },
    };
    expect(toEvent({ type: 'operation', timestamp, metadata }, NOW_MS)).toMatchObject({
      operation: { subjects: ['/1.0/instances/c1'] },
    });
  });

  it('includes the progress and requestor', () => {
    const metadata = {
      ...operation,
      metadata: { create_instance_from_image_unpack_progress: 'Unpack: 45% (977.27MB/s)', secret: SECRET },
      requestor: { username: 'ops', protocol: 'tls', address: '10.0.0.9' },
    };
    expect(toEvent({ type: 'operation', timestamp, metadata }, NOW_MS)).toMatchObject({
      operation: { progress: 'Unpack: 45% (977.27MB/s)', requestor: 'ops' },
    });
  });
});

it.each([
  ['nothing', null],
  ['a string', 'lifecycle'],
  ['another type', { type: 'logging', metadata: { message: SECRET } }],
  ['no action', { type: 'lifecycle', metadata: { source: '/1.0' } }],
  ['an oversized action', lifecycle({ action: 'x'.repeat(10_000) })],
  ['an operation without a status', { type: 'operation', metadata: { id: 'a' } }],
])('toEvent returns null for %s', (_what, raw) => {
  expect(toEvent(raw, NOW_MS)).toBeNull();
});
