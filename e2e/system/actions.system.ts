// Tests the commands in docs/actions.md, concurrent operators, and members joining and leaving a real
// cluster.
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { Action } from '../../proxy/wire/action.ts';
import { freeNetwork } from '../clusters/addresses.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { type Member, startMember } from '../clusters/member.ts';
import { joinPreseed } from '../clusters/preseed.ts';
import type { Software } from '../clusters/software.ts';
import { eventually } from '../contract/eventually.ts';
import { openAs } from '../fixtures/access.ts';
import { openMemberAction } from '../fixtures/action-dialog.ts';
import { type ActingDesk, startActingDesk } from './acting-desk.ts';
import { launchChromium } from './chromium.ts';
import { commandsBelow } from './documented.ts';

for (const [title, software] of [
  ['LXD', await findLxd()],
  ['Incus 6', await findIncus(6)],
  ['Incus 7', await findIncus(7)],
] as const) {
  const missing = 'missing' in software ? `: ${software.missing}` : '';
  it.skipIf('missing' in software)(
    `operators act on ${title} as docs/actions.md says, and machines join it and leave it${missing}`,
    async ({ onTestFinished }) => {
      if ('missing' in software) return;
      const desk = await startActingDesk(software, onTestFinished);
      await actFromPage(desk);
      await actFromProgram(desk);
      await actAtOnce(desk);
      await joinAndLeave(desk, software);
    },
  );
}

const restore = async ({ carryOut, statuses }: ActingDesk, member: string): Promise<void> => {
  await carryOut({ kind: 'restore', member, moveBack: true });
  await eventually(async () => expect(await statuses()).toMatchObject({ [member]: 'Online' }));
};

const HANGS_MS = 240_000;

async function actFromPage({ url, cluster }: ActingDesk): Promise<void> {
  const launched = await launchChromium();
  if ('missing' in launched) throw new Error(launched.missing);
  const member = cluster.memberNames[1] ?? '';
  await cluster.createInstance({ name: 'mail', member });
  const page = await launched.browser.newPage({ baseURL: url });
  page.setDefaultTimeout(HANGS_MS);
  try {
    await openAs(page, 'ana', `/clusters/prod/members/${member}`);
    const told = page.getByRole('region', { name: 'Actions' });
    for (const [word, outcome] of [
      ['Evacuate', `ana evacuated ${member}: 1 instance moved`],
      ['Restore', `ana restored ${member}: 1 instance moved back`],
    ] as const) {
      const { rows, submit } = await openMemberAction(page, member, word);
      await rows.filter({ hasText: 'mail' }).filter({ hasText: /moves/i }).waitFor();
      await submit.click();
      await told.getByText(outcome, { exact: true }).waitFor();
    }
  } finally {
    await launched.browser.close();
    await cluster.deleteInstance({ name: 'mail' });
  }
}

async function actFromProgram(desk: ActingDesk): Promise<void> {
  const [, evacuate = ''] = await commandsBelow('From a program');
  const member = desk.cluster.memberNames[1] ?? '';
  const typed = evacuate.replace('https://rollcall.example.org', desk.url).replace('node-3', member);
  await desk.done(JSON.parse(await desk.type(typed)), 'scripts');
  await eventually(async () => expect(await desk.statuses()).toMatchObject({ [member]: 'Evacuated' }));
  await restore(desk, member);
}

async function actAtOnce(desk: ActingDesk): Promise<void> {
  const [, one = '', other = ''] = desk.cluster.memberNames;
  const [ana, carl] = [await desk.logIn('ana'), await desk.logIn('carl')];
  const evacuate = (member: string): Action => ({ kind: 'evacuate', member, mode: 'auto' });
  const [byAna, byCarl, beside] = await Promise.all([
    ana(evacuate(one)),
    carl(evacuate(one)),
    carl(evacuate(other)),
  ]);
  const [first, begun, refused] =
    byAna.status === 202 ? (['ana', byAna, byCarl] as const) : (['carl', byCarl, byAna] as const);
  expect([begun.status, refused.status, beside.status]).toEqual([202, 409, 202]);
  expect(refused.body).toMatchObject({ message: `${first} is evacuating ${one}.` });
  await desk.done(begun.body, first);
  await desk.done(beside.body, 'carl');
  await restore(desk, one);
  await restore(desk, other);
  await eventually(async () => {
    const [, paragraph] = (await desk.read('/export?format=md')).split('\n\n');
    for (const told of [`scripts evacuated ${one}`, `${first} evacuated ${one}`, `carl evacuated ${other}`])
      expect(paragraph).toContain(told);
  });
}

async function joinAndLeave(desk: ActingDesk, software: Software): Promise<void> {
  const { cluster, statuses, carryOut, refusalOf } = desk;
  const network = await freeNetwork(2);
  /** Joins a new daemon with the token that the dialog shows. */
  const joinAs = async (name: string, number: number): Promise<Member> => {
    const { joinToken } = await carryOut({ kind: 'add-member', member: name });
    const place = { name, dir: join(cluster.files.dir, name), ...network.addressOf(number) };
    const member = startMember(software, place);
    await member.init(joinPreseed(member.address, joinToken ?? ''));
    await eventually(async () => expect(await statuses()).toMatchObject({ [name]: 'Online' }));
    return member;
  };
  const remove = (member: string, force: boolean): Action => ({ kind: 'remove-member', member, force });
  const onlyThoseOfBefore = (): Promise<void> =>
    eventually(async () => expect(Object.keys(await statuses())).toEqual(cluster.memberNames));

  await joinAs('newcomer', 1);
  await carryOut(remove('newcomer', false));
  await onlyThoseOfBefore();

  const lost = await joinAs('lost', 2);
  await lost.daemon.kill();
  await eventually(async () => expect(await statuses()).toMatchObject({ lost: 'Offline' }));
  expect(await refusalOf(remove('lost', false))).toContain('can only be removed by force');
  expect(await refusalOf(remove('lost', true))).toBe(null);
  await carryOut(remove('lost', true));
  await onlyThoseOfBefore();
}
