import { describe, expect, it } from 'vitest';
import { redactOperation } from './operation.ts';
import { JOIN_TOKEN, SECRET, UNPACKING } from './testing/frames.ts';

describe('redactOperation', () => {
  it('keeps the description, resources and progress', () => {
    expect(redactOperation(UNPACKING)).toEqual({
      id: 'b7e49813-f646-4357-86f8-ee66df4fd27f',
      class: 'task',
      description: 'Creating instance',
      created_at: '2026-11-23T11:08:17.846106011Z',
      updated_at: '2026-11-23T11:08:18.846106011Z',
      status: 'Running',
      status_code: 103,
      resources: { containers: ['/1.0/containers/c1'], instances: ['/1.0/instances/c1?project=web'] },
      metadata: {
        create_instance_from_image_unpack_progress: 'Unpack: 45% (977.27MB/s)',
        progress: { percent: '45', speed: '977272727', stage: 'create_instance_from_image_unpack' },
      },
      may_cancel: false,
      err: '',
      location: 'lxd-2',
    });
  });

  it('keeps the requestor and error code if present', () => {
    const newer = {
      ...UNPACKING,
      err_code: 404,
      requestor: { username: 'ab12', protocol: 'tls', address: '10.0.0.1', token: SECRET },
    };
    expect(redactOperation(newer)).toMatchObject({ err_code: 404 });
    expect(redactOperation(newer)?.requestor).toEqual({
      username: 'ab12',
      protocol: 'tls',
      address: '10.0.0.1',
    });
  });

  it('removes all metadata from a token operation', () => {
    expect(redactOperation(JOIN_TOKEN)).toMatchObject({
      class: 'token',
      metadata: null,
      resources: { cluster: null },
    });
    const metadata = { secret_progress: SECRET, progress: { stage: SECRET } };
    expect(redactOperation({ ...JOIN_TOKEN, metadata })).toMatchObject({ metadata: null });
  });

  it.each([
    ['the sockets of a command', { fds: { '0': SECRET, control: SECRET }, command: ['sh', '-c', SECRET] }],
    ['the sockets of a migration', { control: SECRET, criu: SECRET, fs: SECRET }],
    ['a non-string progress value', { download_progress: { secret: SECRET } }],
    ['a key that only looks like progress', { [`${SECRET} _progress`]: 'x', my_progress_secret: SECRET }],
    ['unknown fields of a progress object', { progress: { secret: SECRET, percent: 5 } }],
    ['a string in place of a progress object', { progress: SECRET }],
    ['a list', [SECRET]],
    ['a string', SECRET],
  ])('removes metadata that is %s', (_what, metadata) => {
    expect(redactOperation({ ...UNPACKING, class: 'websocket', metadata })).toMatchObject({ metadata: null });
  });

  it('keeps only API paths as resources, without secrets', () => {
    const resources = {
      images: ['/1.0/images/ab12?secret=hunter2', SECRET, 5, null],
      instances: SECRET,
      [`${SECRET} `]: ['/1.0/instances/c1'],
    };
    expect(redactOperation({ ...UNPACKING, resources })?.resources).toEqual({
      images: ['/1.0/images/ab12'],
      instances: null,
    });
  });

  it('limits the output size', () => {
    const paths = Array.from({ length: 5000 }, (_, index) => `/1.0/instances/c${index}`);
    const kinds = Array.from({ length: 26 }, (_, index) => [String.fromCharCode(97 + index), paths] as const);
    const operation = redactOperation({
      ...UNPACKING,
      err: 'e'.repeat(100_000),
      description: 'd'.repeat(100_000),
      metadata: { download_progress: 'p'.repeat(100_000) },
      resources: Object.fromEntries(kinds),
    });
    expect(JSON.stringify(operation).length).toBeLessThan(100_000);
    expect(operation?.err).toHaveLength(1000);
  });

  it.each([
    null,
    'x',
    5,
    [],
    {},
    { ...UNPACKING, id: '../secrets' },
    { ...UNPACKING, status_code: 'Running' },
  ])('returns null for %j', (raw) => {
    expect(redactOperation(raw)).toBeNull();
  });
});
