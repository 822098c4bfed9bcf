import { expect, it } from 'vitest';
import { startCluster } from '#testing/watch.ts';

it('monitors the members, metrics and events of an IPv6 cluster', async () => {
  const { urlOf, watch, until } = await startCluster({ host: '::1' });
  const watching = watch({ endpoints: [urlOf(1)] });
  await watching.settled();
  await until(() => {
    expect(watching.latest().rings.events.status).toBe('ok');
    expect(watching.latest().members.map(({ vitals }) => vitals.load)).not.toContain(null);
  });
});
