import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect } from 'vitest';
import type { Service } from '#app/serve.ts';
import { openSqlite } from '#core/history/sqlite.ts';
import {
  type Action,
  ActionPreview,
  type ActionRequest,
  type ActionRun,
  ActionStarted,
  ActionsResponse,
} from '#core/wire/action.ts';
import { startService } from '#testing/service.ts';
import type { Identity } from '../clusters/cluster.ts';
import { eventually } from './eventually.ts';
import type { Subject } from './subject.ts';

const URL_OF_ACTIONS = '/api/clusters/prod/actions';
const HEADERS = { 'x-rollcall': '1', 'content-type': 'application/json' };
const YEAR_MS = 365 * 86_400_000;

type Guards = Pick<ActionRequest, 'acceptedRisks' | 'etag'>;

/** A Rollcall that runs actions, with the admin certificate by default. */
export type ActingRollcall = {
  /** Restarts it with a different actions certificate. */
  restart(actor: Identity): Promise<void>;
  /** Posts an action with a new ID and returns the response. */
  ask(action: Action, guards?: Guards): Promise<{ status: number; body: unknown }>;
  previewOf(action: Action): Promise<ActionPreview>;
  /** Starts the action and returns its ID. */
  begin(action: Action): Promise<string>;
  run(id: string): Promise<ActionRun>;
  ended(id: string): Promise<ActionRun>;
  /** Runs the action to completion. */
  runAction(action: Action): Promise<ActionRun>;
  /** Runs the action and asserts that it succeeds. */
  done(action: Action): Promise<void>;
  /** Returns the response body of a path below the cluster's API URL. */
  getText(path: string): Promise<string>;
};

/** Call inside a `describe` block. */
export function useActingRollcall(subject: () => Subject): ActingRollcall {
  let service: Service;
  const serveAs = async (actor: Identity): Promise<void> => {
    const { restricted, endpoints, serverFingerprint, files } = subject().cluster;
    const clientCertNotAfterMs = Date.now() + YEAR_MS;
    const identity = ({ certPem, keyPem }: Identity) => ({
      clientCertPem: certPem,
      clientKeyPem: keyPem,
      clientCertNotAfterMs,
    });
    service = await startService(
      {
        dataDir: files.dir,
        clusters: [
          {
            key: 'prod',
            name: 'prod',
            from: 'file',
            endpoints: [...endpoints],
            ...identity(restricted),
            serverFingerprint,
            serverCertNotAfterMs: null,
            files: null,
            actions: { ...identity(actor), withoutLogIn: true },
          },
        ],
      },
      {
        async openStore() {
          const store = await openSqlite(':memory:');
          if (!store.ok) throw new Error(store.error.message);
          return store.value;
        },
      },
    );
    await eventually(async () => {
      const { snapshot } = (await service.app.inject('/api/clusters/prod')).json();
      expect(snapshot.members).toHaveLength(subject().cluster.memberNames.length);
    });
  };
  beforeAll(() => serveAs(subject().cluster.admin));
  afterAll(() => service.close());

  const post = async (path: string, payload: object): Promise<{ status: number; body: unknown }> => {
    const response = await service.app.inject({
      method: 'POST',
      url: URL_OF_ACTIONS + path,
      headers: HEADERS,
      payload: JSON.stringify(payload),
    });
    return { status: response.statusCode, body: response.json() };
  };
  const ask = (action: Action, guards: Guards = {}) => post('', { id: randomUUID(), action, ...guards });
  const begin = async (action: Action): Promise<string> => {
    const { status, body } = await ask(action);
    expect([status, body]).toEqual([202, expect.anything()]);
    return ActionStarted.parse(body).id;
  };
  const run = async (id: string): Promise<ActionRun> => {
    const { runs } = ActionsResponse.parse((await service.app.inject(URL_OF_ACTIONS)).json());
    const found = runs.find((each) => each.id === id);
    if (found === undefined) throw new Error(`action ${id} was not found`);
    return found;
  };
  const ended = (id: string): Promise<ActionRun> =>
    eventually(async () => {
      const found = await run(id);
      if (found.endedAtMs === null) throw new Error(`${id} is still running`);
      return found;
    });
  const runAction = async (action: Action): Promise<ActionRun> => ended(await begin(action));
  return {
    async restart(actor) {
      await service.close();
      await serveAs(actor);
    },
    ask,
    previewOf: async (action) => ActionPreview.parse((await post('/preview', { action })).body),
    begin,
    run,
    ended,
    runAction,
    async done(action) {
      expect(await runAction(action)).toMatchObject({ state: 'done', message: null });
    },
    getText: async (path) => (await service.app.inject(`/api/clusters/prod/${path}`)).payload,
  };
}
