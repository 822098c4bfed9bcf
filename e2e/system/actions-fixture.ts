/** Starts a real cluster and a Rollcall with actions enabled, using the commands in docs/actions.md. */

import { randomUUID } from 'node:crypto';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { cheapHash } from '#core/auth/testing/cheap-hash.ts';
import { type Action, ActionPreview, ActionStarted, ActionsResponse } from '#core/wire/action.ts';
import { ClusterResponse } from '#core/wire/api.ts';
import type { TestCluster } from '../clusters/cluster.ts';
import { startReal } from '../clusters/real.ts';
import type { Software } from '../clusters/software.ts';
import { eventually } from '../contract/eventually.ts';
import { startProxy } from '../proxy-process.ts';
import { commandsBelow, makeShell } from './documented.ts';

const SHORT_THRESHOLD_S = 11;
export const PASSWORD = 'correct horse';
const account = (name: string) => ({ name, password: cheapHash(PASSWORD), role: 'operator' });

type JsonResponse = { status: number; body: unknown };

export type ActionsFixture = {
  cluster: TestCluster;
  url: string;
  /** Rollcall's directory, which contains `rollcall.yaml` and the operator token `rollcall.token`. */
  dir: string;
  token: string;
  /** Kills Rollcall with SIGKILL and starts it again at the same URL. */
  crashProxy(): Promise<void>;
  /** Runs shell commands in Rollcall's directory and returns their output. */
  shell(commands: string): Promise<string>;
  /** Returns the response body of a path below the cluster's API URL. */
  read(path: string): Promise<string>;
  statuses(): Promise<Record<string, string>>;
  /** Logs in and returns a function that starts actions as that user. */
  logIn(name: 'ana' | 'carl'): Promise<(action: Action) => Promise<JsonResponse>>;
  /** Waits until the started action has succeeded and is attributed to `by`. */
  done(started: unknown, by: string): Promise<void>;
  /** Runs the action to completion with the API token `scripts`. */
  runAction(action: Action): Promise<ActionStarted>;
  /** The reason why the action would be rejected, or null if it would be accepted. */
  refusalOf(action: Action): Promise<string | null>;
};

export async function startActionsFixture(
  software: Software,
  onFinished: (end: () => Promise<void>) => void,
): Promise<ActionsFixture> {
  const dir = await mkdtemp(join(tmpdir(), 'rollcall-actions-'));
  onFinished(() => rm(dir, { recursive: true, force: true }));
  const cluster = await startReal(software, { offlineThresholdS: SHORT_THRESHOLD_S });
  onFinished(() => cluster.close());
  const shell = makeShell({ dir, software, memberDir: join(cluster.files.dir, 'm1') });
  // Actions require login.
  const access = { accounts: [account('ana'), account('carl')] };
  await writeFile(join(dir, 'rollcall.yaml'), `access: ${JSON.stringify(access)}\n`);
  await shell(`rollcall enroll --name prod ${await cluster.printTrustToken('rollcall', [])}`);

  const [, makeToken = '', enroll = ''] = await commandsBelow('Enable actions');
  const token = (await shell(makeToken)).trim().split('\n').at(-1) ?? '';
  await shell(enroll.replace('TOKEN', token));
  expect(await readFile(join(dir, 'rollcall.yaml'), 'utf8')).toMatch(
    /actions:\s+clientCert: prod-actions\.crt\s+clientKey: prod-actions\.key/,
  );

  let proxy = await startProxy({ cwd: dir });
  onFinished(async () => {
    await proxy.stop();
  });
  const [makeProgram = ''] = await commandsBelow('From a program');
  await shell(makeProgram);
  const secret = (await readFile(join(dir, 'rollcall.token'), 'utf8')).trim();

  const program = { authorization: `Bearer ${secret}` };
  const get = (path: string): Promise<Response> =>
    fetch(`${proxy.url}/api/clusters/prod${path}`, { headers: program });
  const post = (path: string, body: object, who: Readonly<Record<string, string>>): Promise<Response> =>
    fetch(`${proxy.url}/api${path}`, {
      method: 'POST',
      headers: { ...who, 'x-rollcall': '1', 'content-type': 'application/json' },
      body: JSON.stringify(body),
    });
  const act = async (action: Action, who: Readonly<Record<string, string>>): Promise<JsonResponse> => {
    const response = await post('/clusters/prod/actions', { id: randomUUID(), action }, who);
    return { status: response.status, body: await response.json() };
  };
  const actions = async (): Promise<ActionsResponse> =>
    ActionsResponse.parse(await (await get('/actions')).json());
  const statuses = async (): Promise<Record<string, string>> => {
    const { members } = ClusterResponse.parse(await (await get('')).json()).snapshot;
    return Object.fromEntries(members.map(({ server_name, status }) => [server_name, status]));
  };
  const done = async (started: unknown, by: string): Promise<void> => {
    const { id } = ActionStarted.parse(started);
    await eventually(async () => {
      const run = (await actions()).runs.find((each) => each.id === id);
      expect(run).toMatchObject({ state: 'done', message: null, by });
    });
  };
  await eventually(async () => expect((await actions()).refusal).toBe(null));
  await eventually(async () => expect(Object.keys(await statuses())).toEqual(cluster.memberNames));
  return {
    cluster,
    url: proxy.url,
    dir,
    token: secret,
    async crashProxy() {
      await proxy.kill();
      proxy = await startProxy({ cwd: dir, env: { ROLLCALL_LISTEN: new URL(proxy.url).host } });
    },
    shell,
    read: async (path) => (await get(path)).text(),
    statuses,
    async logIn(name) {
      const session = await post('/session', { name, password: PASSWORD }, {});
      const cookie = session.headers.get('set-cookie')?.split(';', 1)[0] ?? '';
      return (action) => act(action, { cookie });
    },
    done,
    async runAction(action) {
      const { body } = await act(action, program);
      await done(body, 'scripts');
      return ActionStarted.parse(body);
    },
    async refusalOf(action) {
      const response = await post('/clusters/prod/actions/preview', { action }, program);
      return ActionPreview.parse(await response.json()).refusal;
    },
  };
}
