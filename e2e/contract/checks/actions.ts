import { describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { type Action, JoinTokens } from '#core/wire/action.ts';
import { useActingRollcall } from '../acting-rollcall.ts';
import { eventually } from '../eventually.ts';
import { read } from '../responses.ts';
import { Success } from '../shapes/envelope.ts';
import { Warning } from '../shapes/warning.ts';
import { firstOf, followers, refusalOf, rowOf, type Subject } from '../subject.ts';

const Placed = z.object({ location: z.string(), status: z.string() });

export function actionChecks(subject: () => Subject, tags: string[]): void {
  describe('Rollcall actions', { tags }, () => {
    const { restart, ask, previewOf, runAction, done, getText } = useActingRollcall(subject);
    const instanceNow = async (name: string): Promise<z.infer<typeof Placed>> => {
      const response = await subject().as('admin').ask(`/1.0/instances/${name}`);
      return Placed.parse(Success.parse(response.body).metadata);
    };
    const locationOf = async (name: string): Promise<string> => (await instanceNow(name)).location;
    const changeOf = (
      name: string,
      change: Extract<Action, { kind: 'change-instances' }>['change'],
    ): Action => ({
      kind: 'change-instances',
      change,
      instances: [{ project: 'default', name }],
      force: false,
    });

    it('evacuating and restoring a member affects instances as previewed', async () => {
      const { cluster, list } = subject();
      const member = firstOf(await followers(subject()));
      await cluster.createInstance({ name: 'acted-on', member });
      const evacuate: Action = { kind: 'evacuate', member, mode: 'auto' };
      const restore: Action = { kind: 'restore', member, moveBack: true };
      const { refusal, instances } = await previewOf(evacuate);
      expect(refusal).toBe(null);
      const isToMove = instances.some(
        ({ name, outcome }) => name === 'acted-on' && outcome === 'moves-stopped',
      );
      expect(await runAction(evacuate)).toMatchObject({
        state: 'done',
        instances: isToMove ? { moved: 1, stopped: 0, started: 0 } : null,
      });
      expect(rowOf(await list(), member).status).toBe('Evacuated');
      expect((await locationOf('acted-on')) !== member).toBe(isToMove);
      expect((await previewOf(evacuate)).refusal).toBe(`${member} is already evacuated.`);
      const back = (await previewOf(restore)).instances;
      expect(back.some(({ name, target }) => name === 'acted-on' && target === member)).toBe(isToMove);

      const { state, message } = await runAction(evacuate);
      expect([state, message]).toEqual(
        subject().has('evacuated-again') ? ['done', null] : ['failed', 'Cluster member is already evacuated'],
      );
      await done(restore);
      await eventually(async () => expect(rowOf(await list(), member).status).toBe('Online'));
      expect(await locationOf('acted-on')).toBe(member);
      await cluster.deleteInstance({ name: 'acted-on' });
    });

    it('a member is evacuated in every mode and restored with or without its instances', async () => {
      const { cluster, list } = subject();
      const member = firstOf(await followers(subject()));
      await cluster.createInstance({ name: 'moded', member });
      const restored = async (moveBack: boolean): Promise<void> => {
        await done({ kind: 'restore', member, moveBack });
        await eventually(async () => expect(rowOf(await list(), member).status).toBe('Online'));
      };
      for (const mode of ['stop', 'migrate', 'live-migrate'] as const) {
        const evacuate: Action = { kind: 'evacuate', member, mode };
        const { refusal } = await previewOf(evacuate);
        if (refusal === null) {
          await done(evacuate);
          expect((await locationOf('moded')) !== member).toBe(mode !== 'stop');
          await restored(true);
          expect(await locationOf('moded')).toBe(member);
        } else {
          expect(refusal).toContain('cannot override the evacuation mode');
          expect((await ask(evacuate)).body).toMatchObject({ code: 'not-offered' });
        }
      }
      await done({ kind: 'evacuate', member, mode: 'auto' });
      const place = await locationOf('moded');
      const { refusal } = await previewOf({ kind: 'restore', member, moveBack: false });
      await restored(refusal !== null);
      expect(await locationOf('moded')).toBe(refusal === null ? place : member);
      await cluster.deleteInstance({ name: 'moded' });
    });

    it('an instance is started, frozen, thawed, restarted and stopped', async () => {
      const { cluster } = subject();
      await cluster.createInstance({ name: 'changed', member: firstOf(cluster.memberNames) });
      for (const [change, status] of [
        ['start', 'Running'],
        ['freeze', 'Frozen'],
        ['unfreeze', 'Running'],
        ['restart', 'Running'],
        ['stop', 'Stopped'],
      ] as const) {
        await done(changeOf('changed', change));
        expect(await instanceNow('changed')).toMatchObject({ status });
      }
      await cluster.deleteInstance({ name: 'changed' });
    });

    it('a running instance moves or stops as previewed, and returns on restore', async () => {
      const { cluster, list } = subject();
      const member = firstOf(await followers(subject()));
      await cluster.createInstance({ name: 'busy', member });
      await done(changeOf('busy', 'start'));
      const evacuate: Action = { kind: 'evacuate', member, mode: 'auto' };
      const outcome = (await previewOf(evacuate)).instances.find(({ name }) => name === 'busy')?.outcome;
      expect(['restarts', 'stops']).toContain(outcome);
      const isToMove = outcome === 'restarts';
      const [moved, stopped] = isToMove ? [1, 0] : [0, 1];
      expect(await runAction(evacuate)).toMatchObject({
        state: 'done',
        instances: { moved, stopped, started: 0 },
      });
      const { location, status } = await instanceNow('busy');
      expect([location !== member, status]).toEqual([isToMove, isToMove ? 'Running' : 'Stopped']);
      expect(await runAction({ kind: 'restore', member, moveBack: true })).toMatchObject({
        state: 'done',
        instances: { moved, stopped: 0, started: stopped },
      });
      expect(await instanceNow('busy')).toEqual({ location: member, status: 'Running' });
      await eventually(async () => expect(rowOf(await list(), member).status).toBe('Online'));
      await done(changeOf('busy', 'stop'));
      await cluster.deleteInstance({ name: 'busy' });
    });

    it('a member is edited and renamed, and groups are made, changed and removed', async () => {
      const { list } = subject();
      const member = firstOf(await followers(subject()));
      // On LXD 6, a restored member gets its vote back only with the next heartbeat.
      await eventually(async () => expect(rowOf(await list(), member).roles).not.toEqual([]));
      const before = rowOf(await list(), member);
      await done({ kind: 'create-group', group: 'acted', description: 'for a check', members: [member] });
      await done({ kind: 'edit-member', member, description: 'acted on', config: { 'user.acted': 'yes' } });
      const edited = { description: 'acted on', config: { 'user.acted': 'yes' } };
      expect(rowOf(await list(), member)).toMatchObject({
        ...edited,
        groups: expect.arrayContaining(['default', 'acted']),
        failure_domain: before.failure_domain,
      });
      await done({ kind: 'edit-member', member, failure_domain: 'rack-7' });
      expect(rowOf(await list(), member)).toMatchObject({ ...edited, failure_domain: 'rack-7' });
      const { current } = await previewOf({ kind: 'edit-member', member });
      const role = firstOf(current?.assignableRoles ?? []);
      await done({ kind: 'edit-member', member, groups: ['default'], roles: [role] });
      expect(rowOf(await list(), member)).toMatchObject({
        groups: ['default'],
        roles: expect.arrayContaining([role]),
      });
      await done({ kind: 'edit-member', member, groups: ['default', 'acted'], roles: [] });
      expect(rowOf(await list(), member).roles).toEqual(before.roles);
      expect((await previewOf({ kind: 'remove-group', group: 'acted' })).refusal).toContain(member);
      expect((await runAction({ kind: 'remove-group', group: 'acted' })).state).toBe('failed');
      await done({ kind: 'edit-group', group: 'acted', members: [] });
      await done({ kind: 'remove-group', group: 'acted' });
      await done({
        kind: 'edit-member',
        member,
        description: before.description,
        failure_domain: before.failure_domain,
        config: { 'user.acted': null },
      });
      await done({ kind: 'rename-member', member, to: 'renamed' });
      await done({ kind: 'rename-member', member: 'renamed', to: member });
      expect(rowOf(await list(), member)).toMatchObject({
        description: before.description,
        config: before.config,
      });
    });

    it('a group of several members is edited, unless it has changed since the preview', async () => {
      const members = await followers(subject());
      await done({ kind: 'create-group', group: 'rack', description: '', members });
      const edit: Action = { kind: 'edit-group', group: 'rack', description: 'by the window' };
      const etagNow = async (): Promise<string> => (await previewOf(edit)).current?.etag ?? '';
      const stale = await etagNow();
      await done({ ...edit, description: 'by the door' });
      expect(await ask(edit, { etag: stale })).toMatchObject({
        status: 409,
        body: { code: 'edit-conflict' },
      });
      expect(await ask(edit, { etag: await etagNow() })).toMatchObject({
        status: 202,
        body: { state: 'done' },
      });
      const { current } = await previewOf(edit);
      expect([current?.description, current?.members?.toSorted()]).toEqual([
        'by the window',
        members.toSorted(),
      ]);
      await done({ kind: 'edit-group', group: 'rack', members: [] });
      await done({ kind: 'remove-group', group: 'rack' });
    });

    it('an instance is moved, and a join token is created and revoked', async () => {
      const { cluster } = subject();
      const [from, to] = await followers(subject());
      await cluster.createInstance({ name: 'moved', member: from ?? '' });
      await done({
        kind: 'move-instances',
        instances: [{ project: 'default', name: 'moved' }],
        to: to ?? '',
      });
      expect(await locationOf('moved')).toBe(to);
      await cluster.deleteInstance({ name: 'moved' });
      const added = await runAction({ kind: 'add-member', member: 'newcomer' });
      expect(added.state).toBe('done');
      const { tokens } = JoinTokens.parse(JSON.parse(await getText('actions/join-tokens')));
      expect(tokens).toContainEqual(
        expect.objectContaining({ member: 'newcomer', operation: added.operation }),
      );
      await done({ kind: 'cancel-operation', operation: added.operation ?? '' });
    });

    it('a warning is acknowledged and deleted', async () => {
      const admin = subject().as('admin');
      const warnings = async () => z.array(Warning).parse(await read(admin, '/1.0/warnings?recursion=1'));
      const { uuid: warning } = firstOf(await warnings());
      const statusNow = async () => (await warnings()).find(({ uuid }) => uuid === warning)?.status;
      await done({ kind: 'acknowledge-warning', warning });
      expect(await statusNow()).toBe('acknowledged');
      await done({ kind: 'delete-warning', warning });
      expect(await statusNow()).toBeUndefined();
    });

    it("an unauthorized certificate is rejected with the server's message", async () => {
      const { cluster, list } = subject();
      const member = firstOf(await followers(subject()));
      await restart(cluster.restrictedWithProjects);
      const evacuate: Action = { kind: 'evacuate', member, mode: 'auto' };
      const { refusal } = await previewOf(evacuate);
      expect(refusal).toContain(refusalOf(subject()));
      expect(await runAction(evacuate)).toMatchObject({ state: 'failed', message: refusal });
      expect(rowOf(await list(), member).status).toBe('Online');
      await restart(cluster.admin);
    });
  });
}
