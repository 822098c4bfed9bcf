import * as z from 'zod/mini';
import type { Administrator } from './administrator.ts';
import { cancellable } from './cancellable.ts';
import type { Cancellable } from './cluster.ts';
import { pollFor } from './poll-for.ts';
import { serveSlowImage } from './slow-image.ts';

const Operation = z.object({ id: z.string(), status_code: z.int(), may_cancel: z.boolean() });
const FINAL = 200;

/** Starts a slow image download and resolves when it can be canceled. */
export async function startSlowDownload(administrator: Administrator): Promise<Cancellable> {
  const image = await serveSlowImage();
  const { source } = image;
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
