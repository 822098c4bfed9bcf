import { expect, it } from 'vitest';
import { ok } from '#core/util/result.ts';
import { onlyGets } from '../testing/only-gets.ts';
import { IDENTITIES_EXTENSION } from './grant.ts';
import { checkPermissions } from './permissions.ts';

it("reports an identity's entitlements beyond viewing as write access", async () => {
  const granted = (entity_type: string, url: string, entitlement: string) => ({
    entity_type,
    url,
    entitlement,
  });
  const effective_permissions = [
    granted('server', '/1.0', 'viewer'),
    granted('server', '/1.0', 'can_view_warnings'),
    granted('project', '/1.0/projects/web', 'operator'),
    granted('storage_pool', '/1.0/storage-pools/fast', 'can_edit'),
    granted('instance', '/1.0/instances/db?project=web', 'can_exec'),
    granted('instance', '/1.0/instances/db?project=web', 'can_edit'),
  ];
  const metadata = { type: 'Client certificate', groups: ['web'], effective_permissions };
  const client = onlyGets(async () =>
    ok({
      status: 200,
      contentType: 'application/json',
      etag: null,
      date: null,
      body: Buffer.from(JSON.stringify({ type: 'sync', metadata })),
      ms: 1,
    }),
  );
  const { writes } = await checkPermissions(client, 'https://node-1:8443', new Set([IDENTITIES_EXTENSION]));
  expect(writes).toEqual(
    ['project web', 'storage pool fast', 'instance db'].map((what) => ({ what, right: 'allowed' })),
  );
});
