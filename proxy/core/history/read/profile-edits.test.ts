import { expect, it, onTestFinished } from 'vitest';
import { NOW_MS, SECOND, instance, lifecycle } from '#core/domain/testing/snapshots.ts';
import { batch, fact } from '../testing/batches.ts';
import { openMemory } from '../testing/memory-store.ts';
import { readProfileEdits } from './profile-edits.ts';

const at = (seconds: number): number => NOW_MS + seconds * SECOND;

it("finds the edits of an instance's profiles next to what it got through them", async () => {
  const store = openMemory();
  onTestFinished(() => store.close());
  const occurrences = (
    [
      [-400, 'web', 'shop'],
      [-399, 'web', 'default'],
      [-399, 'unused', 'shop'],
      [-100, 'web', 'shop'],
    ] as const
  ).map(([seconds, subject, project]) => {
    const atMs = at(seconds);
    const sent = lifecycle(1, {
      atMs,
      action: 'profile-updated',
      source: `/1.0/profiles/${subject}`,
      subject,
      project,
    });
    return { kind: 'lifecycle', atMs, member: null, event: { ...sent, evidence: { atMs } } } as const;
  });
  await store.write(batch(1, NOW_MS, { occurrences }));
  const facts = [fact('shop/db', at(-900), instance('db', 'node-1', { project: 'shop', profiles: ['web'] }))];
  const events = [
    lifecycle(2, { atMs: at(-100), edit: { differences: [{ key: 'own', kind: 'added' }] } }),
    lifecycle(1, { atMs: at(-401), edit: { differences: [{ key: 'a', kind: 'added' }], inherited: true } }),
  ];
  const found = await readProfileEdits(store, { cluster: 'prod', atMs: NOW_MS }, facts, events);
  expect(found).toMatchObject([{ atMs: at(-400), subject: 'web' }]);
  expect(found[0]).not.toHaveProperty('evidence');
});
