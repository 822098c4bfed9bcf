import * as z from 'zod/mini';
import type { Administrator } from './administrator.ts';
import { cancellable } from './cancellable.ts';
import type { Cancellable } from './cluster.ts';
import { fingerprintOf } from './identity.ts';
import { pollFor } from './poll-for.ts';
import { type SlowImage, serveSlowImage } from './slow-image.ts';

const Operation = z.object({ id: z.string(), status_code: z.int(), may_cancel: z.boolean() });
const Server = z.object({ api_extensions: z.array(z.string()) });
const FINAL = 200;

/** LXD 6.10 downloads only from a registry, which reaches an LXD server through a cluster link. */
async function acceptedSource(administrator: Administrator, source: SlowImage['source']): Promise<object> {
  const { api_extensions } = Server.parse(await administrator.request({ method: 'GET', path: '/1.0' }));
  if (!api_extensions.includes('image_registries')) return source;
  const { server, certificate, ...image } = source;
  const { host, port } = new URL(server);
  const name = `slow-${port}`;
  const create = (path: string, fields: object): Promise<unknown> =>
    administrator.request({ method: 'POST', path, json: { name, ...fields } });
  await create('/1.0/cluster/links', { type: 'public', remote_address: host });
  // The second request confirms the certificate that the first one has fetched.
  await create('/1.0/cluster/links', { type: 'public', fingerprint: fingerprintOf(certificate) });
  await create('/1.0/image-registries', { config: { cluster: name, source_project: 'default' } });
  return { ...image, image_registry: name };
}

/** Starts a slow image download and resolves when it can be canceled. */
export async function startSlowDownload(administrator: Administrator): Promise<Cancellable> {
  const image = await serveSlowImage();
  const source = await acceptedSource(administrator, image.source);
  const begun = await administrator.request({ method: 'POST', path: '/1.0/images', json: { source } });
  const download = cancellable(administrator, Operation.parse(begun).id);
  const current = async () =>
    Operation.parse(await administrator.request({ method: 'GET', path: download.operation }));
  await pollFor(async () => (await current()).may_cancel || undefined, 'did not start the image download');
  return {
    operation: download.operation,
    async cancel() {
      await download.cancel();
      // The daemon does not notice the cancellation while it waits for the next block.
      image.close();
      // A finished operation stays listed for a few seconds.
      const isOver = () =>
        current().then(
          ({ status_code }) => status_code >= FINAL,
          () => true,
        );
      await pollFor(async () => (await isOver()) || undefined, 'did not stop the image download');
    },
  };
}
