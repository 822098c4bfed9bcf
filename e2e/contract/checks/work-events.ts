import { afterEach, describe, expect, it } from 'vitest';
import type { Token } from '#e2e/clusters/cluster.ts';
import { listen, type Listener } from '../events.ts';
import { eventually } from '../eventually.ts';
import { LifecycleEvent, OperationEvent } from '../shapes/event.ts';
import { firstOf, TRUSTED, type Caller, type Subject } from '../subject.ts';

const TYPES = 'type=lifecycle,operation';
const EVERYTHING = `${TYPES}&all-projects=true`;

/** Checks instance and operation events. */
export function workEventChecks(subject: () => Subject): void {
  const open: Listener[] = [];
  const listenAs = async (caller: Caller, query = EVERYTHING) => {
    const listener = await listen(subject().as(caller), query);
    open.push(listener);
    return listener;
  };
  afterEach(() => {
    for (const listener of open.splice(0)) listener.close();
  });

  const made = (name: string, project: string) => ({
    name,
    project,
    member: subject().cluster.memberNames.at(-1) ?? '',
  });
  const makeAndDelete = async (instance: ReturnType<typeof made>) => {
    await subject().cluster.createInstance(instance);
    await subject().cluster.deleteInstance(instance);
  };
  /** Waits for the final event and returns all events for the instance. */
  const heardOf = (listener: Listener, name: string) =>
    eventually(() => {
      const ofIt = listener.events.filter((event) => JSON.stringify(event).includes(name));
      firstOf(ofIt.filter(({ metadata }) => metadata.action === 'instance-deleted'));
      return ofIt;
    });

  describe('lifecycle and operation events', () => {
    it('report the action, location and requestor of instance creation and deletion', async () => {
      const admin = await listenAs('admin');
      const instance = made('short-lived', 'web');
      await makeAndDelete(instance);
      const lifecycle = (await heardOf(admin, instance.name))
        .filter(({ type }) => type === 'lifecycle')
        .map((event) => LifecycleEvent.parse(event));
      expect(lifecycle.map(({ metadata }) => metadata.action)).toEqual([
        'instance-created',
        'instance-deleted',
      ]);
      for (const { location, project, metadata } of lifecycle) {
        expect({ location, project }).toEqual({ location: instance.member, project: 'web' });
        expect(metadata.source).toBe('/1.0/instances/short-lived?project=web');
        const isDetailed = !subject().has('sparse-events');
        expect(metadata.requestor !== undefined).toBe(!subject().has('requestor-omitted'));
        expect(metadata.name).toBe(isDetailed ? instance.name : undefined);
        expect(metadata.project).toBe(isDetailed ? 'web' : undefined);
      }
      expect(lifecycle[0]?.metadata.context).toMatchObject({ 'storage-pool': 'local', type: 'container' });
    });

    it('report each instance operation until it ends', async () => {
      const admin = await listenAs('admin');
      const instance = made('operated-on', 'web');
      await makeAndDelete(instance);
      const ends = await eventually(() => {
        const succeeded = admin.events
          .filter((event) => event.type === 'operation' && JSON.stringify(event).includes(instance.name))
          .map((event) => OperationEvent.parse(event))
          .filter(({ metadata }) => metadata.status_code === 200);
        expect(succeeded).toHaveLength(2);
        return succeeded;
      });
      expect(ends.map(({ metadata }) => metadata.description)).toEqual([
        'Creating instance',
        'Deleting instance',
      ]);
      for (const { location, project, metadata } of ends) {
        expect({ location, project }).toEqual({ location: instance.member, project: 'web' });
        expect(metadata.location).toBe(location);
      }
    });

    it('of other projects reach restricted certificates only in LXD 5.0', async () => {
      const listeners = await Promise.all(TRUSTED.map((caller) => listenAs(caller)));
      const narrow = await listenAs('restrictedWithProjects', TYPES);
      await makeAndDelete(made('in-web', 'web'));
      await makeAndDelete(made('in-default', 'default'));
      const hears = ({ events }: Listener, name: string) => JSON.stringify(events).includes(name);
      // Events are ordered, so the first has arrived once the second has.
      const [admin, restricted, withProjects] = listeners;
      if (!admin || !restricted || !withProjects) throw new Error('too few listeners');
      for (const listener of [admin, withProjects, narrow]) {
        await eventually(() => expect(hears(listener, 'in-default')).toBe(true));
      }
      const isOpen = subject().has('weak-restrictions');
      expect(hears(admin, 'in-web')).toBe(true);
      expect(hears(withProjects, 'in-web')).toBe(isOpen);
      expect(hears(narrow, 'in-web')).toBe(false);
      if (isOpen) {
        await eventually(() => expect(hears(restricted, 'in-default')).toBe(true));
      } else expect(restricted.events).toEqual([]);
    });

    it('expose token secrets, even to restricted certificates, unless hidden', async () => {
      const { cluster, has } = subject();
      const listeners = await Promise.all(TRUSTED.map((caller) => listenAs(caller)));
      const tokens = [await cluster.makeJoinToken('never-joins'), await cluster.makeTrustToken('nobody')];
      for (const token of tokens) await token.cancel();
      const knowing = (what: (token: Token) => string) =>
        TRUSTED.filter((_, index) => {
          const heard = JSON.stringify(listeners[index]?.events);
          return tokens.every((token) => heard.includes(what(token)));
        });
      const told = has('weak-restrictions') ? TRUSTED : ['admin', 'restrictedWithProjects'];
      const idOf = ({ operation }: Token) => operation.split('/').at(-1) ?? '';
      await eventually(() => expect(knowing(idOf)).toEqual(told));
      // The event that cancels a token is always in `default`, but has only the ID.
      const toldBoth = has('join-tokens-outside-projects') ? ['admin'] : told;
      expect(knowing(({ secret }) => secret)).toEqual(has('secrets-hidden') ? [] : toldBoth);
    });

    it('are refused for a project that the certificate does not name, except in LXD 5.0', async () => {
      const { as } = subject();
      const isOpen = subject().has('weak-restrictions');
      const statusOf = async (caller: Caller, query: string) =>
        (await as(caller).ask(`/1.0/events?${TYPES}${query}`)).status;
      // 400 means that only the WebSocket upgrade was missing.
      expect(await statusOf('restricted', '')).toBe(isOpen ? 400 : 403);
      expect(await statusOf('restricted', '&all-projects=true')).toBe(400);
      expect(await statusOf('restrictedWithProjects', '')).toBe(400);
      expect(await statusOf('restrictedWithProjects', '&project=web')).toBe(isOpen ? 400 : 403);
    });
  });
}
