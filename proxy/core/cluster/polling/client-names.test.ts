import { expect, it, vi } from 'vitest';
import { lifecycle } from '#core/domain/testing/snapshots.ts';
import { createClientNames } from './client-names.ts';

const id = '3e'.repeat(32);
const about = (action: string) => lifecycle(1, { action, source: `/1.0/certificates/${id}`, subject: id });
const CONTRACTOR = { id, name: 'contractor', isUnrestricted: true, isMember: false };

it('holds the event of a new client until the list has been read again', async () => {
  const fetch = vi
    .fn<() => Promise<(typeof CONTRACTOR)[]>>()
    .mockResolvedValueOnce([])
    .mockResolvedValue([CONTRACTOR]);
  const [names, event] = [createClientNames(fetch), about('certificate-created')];
  names.reload();
  names.onEvent(event);
  expect([names.isPending(event), names.isPending(lifecycle(2))]).toEqual([true, false]);
  await expect.poll(() => names.isPending(event)).toBe(false);
  expect(names.withName(event)).toMatchObject({ subjectName: 'contractor', isUnrestricted: true });
});

it('remembers the name of a client that the server has removed', async () => {
  const fetch = vi
    .fn<() => Promise<(typeof CONTRACTOR)[]>>()
    .mockResolvedValueOnce([CONTRACTOR])
    .mockResolvedValue([]);
  const [names, event] = [createClientNames(fetch), about('certificate-deleted')];
  names.reload();
  names.onEvent(event);
  await expect.poll(() => names.isPending(event)).toBe(false);
  expect(names.withName(event).subjectName).toBe('contractor');
});

it("names a listed user at once, but never a member's certificate", async () => {
  const member = { id: '4f'.repeat(32), name: 'node-1', isUnrestricted: false, isMember: true };
  const names = createClientNames(async () => [CONTRACTOR, member]);
  names.reload();
  await expect.poll(() => names.userName(id)).toBe('contractor');
  expect(names.userName(member.id)).toBeUndefined();
});

it('finds a client by the beginning of its fingerprint, unless another has it too', async () => {
  const names = createClientNames(async () => [CONTRACTOR, { ...CONTRACTOR, id: `3e3f${id.slice(4)}` }]);
  const nameOf = (subject: string) =>
    names.withName({ ...about('certificate-deleted'), subject }).subjectName;
  names.reload();
  await expect.poll(() => nameOf(id.slice(0, 12))).toBe('contractor');
  expect(nameOf('3e')).toBeUndefined();
});
