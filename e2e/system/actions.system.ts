// Tests the commands in docs/actions.md, concurrent operators, and members joining and leaving a real
// cluster.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { Action } from '#core/wire/action.ts';
import { messagesOf } from '#features/doctor/testing/installation.ts';
import { freeNetwork } from '../clusters/addresses.ts';
import { findIncus } from '../clusters/incus.ts';
import { findLxd } from '../clusters/lxd.ts';
import { type Member, startMember } from '../clusters/member.ts';
import { joinPreseed } from '../clusters/preseed.ts';
import type { Software } from '../clusters/software.ts';
import { eventually } from '../contract/eventually.ts';
import { openMemberAction } from '../fixtures/action-dialog.ts';
import { openAs } from '../fixtures/login.ts';
import { type ActionsFixture, startActionsFixture } from './actions-fixture.ts';
import { launchChromium } from './chromium.ts';
import { examine, faultsOf } from './doctor.ts';
import { commandsBelow } from './documented.ts';
import { useSharedFixture } from './shared-fixture.ts';

const products = { LXD: await findLxd(), 'Incus 6': await findIncus(6), 'Incus 7': await findIncus(7) };

for (const [title, software] of Object.entries(products)) {
  describe(`actions on ${title}`, () => {
    if ('missing' in software) {
      it.skip(`not here: ${software.missing}`);
      return;
    }
    const fixture = useSharedFixture((onFinished) => startActionsFixture(software, onFinished));

    it('the doctor accepts the actions certificate', async () => {
      const findings = await examine(fixture().dir);
      expect(faultsOf(findings)).toEqual([]);
      expect(messagesOf(findings, 'actions')).toEqual([expect.stringMatching(/^ok .*cluster members/)]);
    });

    // The contract tests evacuate and restore on every server.
    if (software.product === 'lxd') {
      it('an operator evacuates and restores a member from its page', () => actFromPage(fixture()));
      it('a program evacuates a member with the documented command', () => actFromProgram(fixture()));
      it('two operators can evacuate different members at once, but not the same', () =>
        actAtOnce(fixture()));
    }

    it('a member joins and leaves, and a dead one is removed by force', { timeout: 180_000 }, () =>
      joinAndLeave(fixture(), software),
    );
  });
}

const restore = async ({ runAction, statuses }: ActionsFixture, member: string): Promise<void> => {
  await runAction({ kind: 'restore', member, moveBack: true });
  await eventually(async () => expect(await statuses()).toMatchObject({ [member]: 'Online' }));
};

const TIMEOUT_MS = 60_000;

async function actFromPage({ url, cluster }: ActionsFixture): Promise<void> {
  const launched = await launchChromium();
  if ('missing' in launched) throw new Error(launched.missing);
  const member = cluster.memberNames[1] ?? '';
  await cluster.createInstance({ name: 'mail', member });
  const page = await launched.browser.newPage({ baseURL: url });
  page.setDefaultTimeout(TIMEOUT_MS);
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

async function actFromProgram(fixture: ActionsFixture): Promise<void> {
  const [, evacuate = ''] = await commandsBelow('From a program');
  const member = fixture.cluster.memberNames[1] ?? '';
  const typed = evacuate
    // This fixture serves HTTP.
    .replace('--cacert rollcall-https.crt', '')
    .replace('https://rollcall.example.org:8484', fixture.url)
    .replace('node-3', member);
  await fixture.done(JSON.parse(await fixture.shell(typed)), 'scripts');
  await eventually(async () => expect(await fixture.statuses()).toMatchObject({ [member]: 'Evacuated' }));
  await restore(fixture, member);
  await expectInSummary(fixture, `scripts evacuated ${member}`);
}

const expectInSummary = ({ read }: ActionsFixture, ...phrases: string[]): Promise<void> =>
  eventually(async () => {
    const [, paragraph] = /## Details\n\n(.*)/.exec(await read('/export?format=md')) ?? [];
    for (const phrase of phrases) expect(paragraph).toContain(phrase);
  });

async function actAtOnce(fixture: ActionsFixture): Promise<void> {
  const [, one = '', other = ''] = fixture.cluster.memberNames;
  const [ana, carl] = [await fixture.logIn('ana'), await fixture.logIn('carl')];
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
  await fixture.done(begun.body, first);
  await fixture.done(beside.body, 'carl');
  await restore(fixture, one);
  await restore(fixture, other);
  await expectInSummary(fixture, `${first} evacuated ${one}`, `carl evacuated ${other}`);
}

async function joinAndLeave(fixture: ActionsFixture, software: Software): Promise<void> {
  const { cluster, statuses, runAction, refusalOf } = fixture;
  const network = await freeNetwork(2);
  /** Joins a new daemon with the token that the dialog shows. */
  const joinAs = async (name: string, number: number): Promise<Member> => {
    const { joinToken } = await runAction({ kind: 'add-member', member: name });
    const place = { name, dir: join(cluster.files.dir, name), ...network.addressOf(number) };
    const member = startMember(software, place);
    await member.init(joinPreseed(member.address, joinToken ?? ''));
    await eventually(async () => expect(await statuses()).toMatchObject({ [name]: 'Online' }));
    return member;
  };
  const remove = (member: string, force: boolean): Action => ({ kind: 'remove-member', member, force });
  const expectOriginalMembers = (): Promise<void> =>
    eventually(async () => expect(Object.keys(await statuses())).toEqual(cluster.memberNames));

  await joinAs('newcomer', 1);
  await runAction(remove('newcomer', false));
  await expectOriginalMembers();

  const lost = await joinAs('lost', 2);
  await lost.daemon.kill();
  await eventually(async () => expect(await statuses()).toMatchObject({ lost: 'Offline' }));
  expect(await refusalOf(remove('lost', false))).toContain('can only be removed by force');
  expect(await refusalOf(remove('lost', true))).toBe(null);
  await runAction(remove('lost', true));
  await expectOriginalMembers();
}
