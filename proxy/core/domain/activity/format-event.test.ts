import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { type LifecycleEvent } from '#core/wire/event.ts';
import { lifecycle } from '../testing/snapshots.ts';
import { describeEvent } from './format-event.ts';
import { actorOf, requestorLabel } from './operator.ts';

const FINGERPRINT = '5aefa2e81b155f8e295575b16611e111895db2c96d12f831e165d62a3391ad7c';

const at = (action: string, source: string): LifecycleEvent =>
  lifecycle(1, { action, source, subject: decodeURIComponent(source.slice(source.lastIndexOf('/') + 1)) });
const say = (event: LifecycleEvent): string => {
  const { before, name, after } = describeEvent(event);
  return [before, name, after].filter((part) => part !== '').join(' ');
};

describe('describeEvent', () => {
  it.each([
    ['instance-started', '/1.0/instances/web-1', 'web-1 started'],
    ['instance-shutdown', '/1.0/instances/web-1', 'web-1 shut down'],
    ['instance-updated', '/1.0/instances/web-1', 'web-1 changed'],
    ['instance-snapshot-created', '/1.0/instances/web-1/snapshots/daily', 'snapshot web-1/daily created'],
    ['instance-backup-deleted', '/1.0/instances/a%20b/backups/x', 'backup a b/x deleted'],
    ['instance-exec', '/1.0/instances/web-1', 'command run in web-1'],
    ['instance-file-pushed', '/1.0/instances/web-1/files', 'file uploaded to web-1'],
    ['instance-console', '/1.0/instances/web-1/console', 'console of web-1 opened'],
    ['storage-pool-created', '/1.0/storage-pools/fast', 'storage pool fast created'],
    ['storage-volume-deleted', '/1.0/storage-pools/fast/volumes/custom/data', 'volume data deleted'],
    ['cluster-member-evacuated', '/1.0/cluster/members/node-3', 'member node-3 evacuated'],
    ['cluster-member-removed', '/1.0/cluster/members/node-3', 'member node-3 removed'],
    ['cluster-group-updated', '/1.0/cluster/groups/gpu', 'cluster group gpu changed'],
    ['certificate-created', `/1.0/certificates/${FINGERPRINT}`, 'certificate 5aefa2e81b15 created'],
    ['image-deleted', `/1.0/images/${FINGERPRINT}`, 'image 5aefa2e81b15 deleted'],
    ['config-updated', '/1.0', 'server configuration changed'],
    ['cluster-token-created', '/1.0/cluster/members', 'join token created'],
    ['operation-cancelled', '/1.0/operations/1b2c', 'operation canceled'],
    ['instance-frobnicated', '/1.0/instances/web-1', 'web-1 frobnicated'],
    ['instance-ready', '/1.0/instances/web-1', 'web-1 finished booting'],
    ['gizmo-created', '/1.0/gizmos/a', 'gizmo a created'],
  ])('describes %s of %s', (action, source, words) => {
    expect(say(at(action, source))).toBe(words);
  });

  it('returns text for arbitrary events', async () => {
    const events = fc.record({ action: fc.string(), source: fc.string(), subject: fc.string() });
    await fc.assert(
      fc.property(events, (event) => {
        const words = describeEvent(lifecycle(1, event));
        expect(Object.values(words).every((part) => typeof part === 'string')).toBe(true);
      }),
    );
  });
});

describe('actorOf', () => {
  it.each([
    [{ username: FINGERPRINT, protocol: 'tls', address: '10.0.0.9' }, 'certificate 5aefa2e81b15'],
    [{ username: 'root', protocol: 'unix', address: '@' }, 'root'],
    [{ username: 'jo@example.org', protocol: 'oidc', address: '' }, 'jo@example.org'],
    [{ username: 'jo', protocol: '', address: '' }, 'jo'],
    [{ username: '', protocol: 'unix', address: '@' }, 'a local user'],
    [{ username: '', protocol: '', address: '' }, null],
    [null, null],
  ])('labels the requestor %j', (requestor, words) => {
    expect(actorOf(lifecycle(1, { requestor }))).toBe(words);
  });
});

it('labels a fingerprint as a certificate and leaves a user name unchanged', () => {
  expect(requestorLabel(FINGERPRINT)).toBe('certificate 5aefa2e81b15');
  expect(requestorLabel('root')).toBe('root');
});
