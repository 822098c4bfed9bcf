// Tests failures during an evacuation on real clusters. Simulated versions:
// proxy/features/actions/actions.test.ts.

import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { ActionRun } from '#core/wire/action.ts';
import { useActingRollcall } from '../contract/acting-rollcall.ts';
import { eventually } from '../contract/eventually.ts';
import { read } from '../contract/responses.ts';
import { Success } from '../contract/shapes/envelope.ts';
import { followers, rowOf, type Subject } from '../contract/subject.ts';
import { onCluster } from '../contract/suite.ts';
import { realIncus, realLxd } from '../contract/targets.ts';

/** The instances stop slowly, which leaves time to inject a fault on any machine. */
const INSTANCE_COUNT = 3;
const STOPS_AFTER_S = 2;
const Instances = z.array(z.object({ name: z.string(), location: z.string(), status: z.string() }));
const Ended = z.object({ status_code: z.int().check(z.gte(200)) });

function disturbedActionChecks(subject: () => Subject, killsMembers: boolean): void {
  describe('a disrupted action', { timeout: 180_000 }, () => {
    const { begin, run, ended, runAction, done } = useActingRollcall(subject);

    let member = '';
    /** A member that stays online throughout. */
    let stableMember = '';
    let names: string[] = [];
    beforeAll(async () => {
      [member = '', stableMember = ''] = await followers(subject());
    });
    afterEach(async () => {
      await eventually(async () => expect(await statusOf(member)).toMatch(/^(?:Online|Evacuated)$/));
      await cleanUp();
    });

    const cleanUp = async (): Promise<void> => {
      // Requests fail until a restarted member has reconnected to all the others.
      await eventually(
        async () => {
          for (const { name } of await allInstances()) await subject().cluster.deleteInstance({ name });
          if ((await statusOf(member)) !== 'Online') await done({ kind: 'restore', member, moveBack: true });
        },
        { pauseMs: 3000 },
      );
      await eventually(async () => expect(await statusOf(member)).toBe('Online'));
    };

    const allInstances = async (asked = stableMember) =>
      Instances.parse(await read(subject().as('admin', asked), '/1.0/instances?recursion=1'));
    const countOutcomes = async (): Promise<{ moved: number; stopped: number }> => {
      const held = (await allInstances()).filter(({ name }) => names.includes(name));
      const here = held.filter(({ location }) => location === member);
      // An instance whose move failed stays on the member, stopped.
      const stopped = here.filter(({ status }) => status === 'Stopped');
      return { moved: held.length - here.length, stopped: stopped.length };
    };
    /**
     * Starts an evacuation and waits until it is partly done. Use a unique `name` prefix per test: files left
     * by an interrupted copy block later instances with the same name.
     */
    const startPartialEvacuation = async (name: string): Promise<string> => {
      for (let turn = 1; ; turn += 1) {
        names = Array.from({ length: INSTANCE_COUNT }, (_, index) => `${name}-${turn}-${index + 1}`);
        const instances = names.map((each) => ({ project: 'default', name: each }));
        for (const each of names)
          await subject().cluster.createInstance({ name: each, member, stopsAfterS: STOPS_AFTER_S });
        await done({ kind: 'change-instances', change: 'start', instances, force: false });
        // A member that has just restarted lists the instances of the others as Error until it has reconnected.
        for (const asked of subject().cluster.memberNames)
          await eventually(async () => {
            const listed = (await allInstances(asked)).filter((each) => names.includes(each.name));
            expect(listed.map(({ status }) => status)).toEqual(names.map(() => 'Running'));
          });
        const id = await begin({ kind: 'evacuate', member, mode: 'auto' });
        const seen = await eventually(
          async () => {
            const found = await run(id);
            if (found.endedAtMs === null && (found.progress?.done ?? 0) === 0)
              throw new Error('no instance has moved yet');
            return found;
          },
          { pauseMs: 20 },
        );
        if (seen.state !== 'failed') {
          expect(seen).toMatchObject({ state: 'running', progress: { total: INSTANCE_COUNT } });
          return id;
        }
        // An evacuation can fail immediately after a member restarts, possibly after moving or stopping some
        // instances.
        await cleanUp();
      }
    };
    const statusOf = async (name: string): Promise<string> =>
      rowOf(await subject().list(stableMember), name).status;
    const expectTrue = async ({ state, message, instances }: ActionRun): Promise<void> => {
      const { moved, stopped } = await countOutcomes();
      expect(instances).toEqual({ moved, stopped, started: 0 });
      expect(message !== null, 'a failed run has a message').toBe(state !== 'done');
      if (moved === INSTANCE_COUNT) expect(state).toBe('done');
      // During an election all other members may appear offline, which leaves no target.
      else if (moved + stopped === INSTANCE_COUNT && !subject().has('no-target-fails'))
        expect(['done', 'failed']).toContain(state);
      else expect(state).toBe('failed');
    };

    it('runs to completion if the cluster cannot cancel it', async () => {
      const id = await startPartialEvacuation('kept');
      const { operation } = await run(id);
      expect(await runAction({ kind: 'cancel-operation', operation: operation ?? '' })).toMatchObject({
        state: 'failed',
        message: expect.stringContaining("This operation can't be cancelled"),
      });
      const evacuated = await ended(id);
      expect(evacuated).toMatchObject({ state: 'done', instances: { moved: INSTANCE_COUNT } });
      await expectTrue(evacuated);
      await done({ kind: 'restore', member, moveBack: true });
      expect(await countOutcomes()).toEqual({ moved: 0, stopped: 0 });
    });

    it('is canceled if cancelable', async () => {
      const download = await subject().cluster.startLongOperation();
      try {
        await done({ kind: 'cancel-operation', operation: download.operation.split('/').at(-1) ?? '' });
        await eventually(async () => {
          const { status, body } = await subject().as('admin', stableMember).ask(download.operation);
          // A finished operation stays listed for a few seconds.
          if (status !== 404) expect(Ended.parse(Success.parse(body).metadata)).toBeTruthy();
        });
      } finally {
        await download.cancel();
      }
    });

    it('reports an instance with no evacuation target as stopped', async () => {
      const name = 'unwanted';
      const scheduleOthers = async (how: string | null): Promise<void> => {
        for (const other of subject().cluster.memberNames.filter((each) => each !== member))
          await done({ kind: 'edit-member', member: other, config: { 'scheduler.instance': how } });
      };
      await subject().cluster.createInstance({ name, member, stopsAfterS: 0 });
      const instances = [{ project: 'default', name }];
      await done({ kind: 'change-instances', change: 'start', instances, force: false });
      await scheduleOthers('manual');
      const evacuated = await runAction({ kind: 'evacuate', member, mode: 'auto' });
      await scheduleOthers(null);
      expect(evacuated).toMatchObject({
        state: subject().has('no-target-fails') ? 'failed' : 'done',
        instances: { moved: 0, stopped: 1 },
        stopped: [name],
      });
    });

    if (!killsMembers) return;

    it('survives a leader change, or reports why it failed', async () => {
      const leader = await subject().cluster.leader();
      const id = await startPartialEvacuation('led');
      await subject().cluster.kill(leader);
      const evacuated = await ended(id);
      await subject().cluster.start(leader);
      await eventually(async () => expect(await statusOf(leader)).toBe('Online'));
      await expectTrue(evacuated);
    });

    it('fails when its member goes down, and reports the instances moved so far', async () => {
      const id = await startPartialEvacuation('left');
      await subject().cluster.kill(member);
      let evacuated: ActionRun;
      try {
        evacuated = await ended(id);
        expect(evacuated).toMatchObject({
          state: 'failed',
          message: `${member} went down before the operation completed.`,
          instances: { moved: (await countOutcomes()).moved, started: 0 },
        });
      } finally {
        // Its instances cannot be deleted while it is down.
        await subject().cluster.start(member);
      }
      // Only the member knows which of its instances are stopped, and one may have stopped after Rollcall's
      // last poll.
      await eventually(async () =>
        expect((await allInstances()).map(({ status }) => status)).not.toContain('Error'),
      );
      expect(evacuated.instances?.stopped).toBeLessThanOrEqual((await countOutcomes()).stopped);
    });
  });
}

// These tests need their own clusters: an evacuation may find no target shortly after a member failure.
for (const target of [await realLxd(), await realIncus(7)])
  onCluster(target, (subject) => disturbedActionChecks(subject, true));
// Members are killed only on the oldest and the newest server, because each outage takes most of a minute.
onCluster(await realIncus(6), (subject) => disturbedActionChecks(subject, false));
