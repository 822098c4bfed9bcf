/**
 * Most fields of a webhook are optional, so no schema shows that one is no longer written. This test causes the
 * events that the last release recorded, and looks for each of its fields in the new messages.
 */

import { beforeAll, expect, test } from 'vitest';
import { GIB, vitals } from '#core/domain/testing/snapshots.ts';
import { MINUTE_MS } from '#core/domain/time.ts';
import type { AlertMessage } from '#core/wire/alerts.ts';
import { Scenario as ScriptedCluster, channel } from '#testing/incident-scenario.ts';
import { readReleasedWebhooks } from '#testing/released.ts';
import { Runner } from '../simulation/runner.ts';
import { EVENTS, VARIANTS } from './events.ts';

const TIMEOUT_MS = 10 * MINUTE_MS;

/** Lists the path and type of each value. Null fits every type, so it is omitted. */
function fieldsOf(value: unknown, path: string): string[] {
  if (typeof value !== 'object') return value === undefined ? [] : [`${path} ${typeof value}`];
  if (Array.isArray(value)) return value.flatMap((each) => fieldsOf(each, `${path}[]`));
  if (value === null) return [];
  return Object.entries(value).flatMap(([key, each]) =>
    // The parameters of a problem depend on its code.
    fieldsOf(each, key === 'params' && 'code' in value ? `${String(value.code)}: params` : `${path}.${key}`),
  );
}

/** The fields inside `incident` and `account` depend on what happened, and the others on the kind of message. */
function fieldsOfMessage({ incident, account, ...rest }: AlertMessage): string[] {
  return [
    ...fieldsOf({ ...rest, incident: incident && true, account: account && true }, rest.kind),
    ...fieldsOf(incident, 'incident'),
    ...fieldsOf(account, 'account'),
  ];
}

async function simulatedMessages(): Promise<AlertMessage[]> {
  const runner = new Runner();
  const messages: AlertMessage[] = [];
  for (const name of ['container-crash', 'power-cut-healing']) {
    const { scenario } = EVENTS[name] ?? VARIANTS[name] ?? expect.unreachable(`no event ${name}`);
    messages.push(...(await runner.run(scenario)).log.messages.map(({ message }) => message));
  }
  await runner.close();
  return messages;
}

/** The simulation has no `publicUrl`, and therefore no links. */
function messagesOfEachKind(): AlertMessage[] {
  const cluster = new ScriptedCluster({
    channels: [channel('webhook', { extraKinds: ['updated'] })],
  });
  return [
    ...cluster.stop('node-2').run(30),
    ...cluster.stop('node-4').run(90),
    ...cluster.start('node-4').run(120),
    ...cluster.start('node-2').run(30),
  ];
}

function fullPoolMessages(): AlertMessage[] {
  const cluster = new ScriptedCluster({ channels: [channel('webhook')] });
  const fullestPool = { name: 'data', usedBytes: 97 * GIB, totalBytes: 100 * GIB };
  return Array.from({ length: 400 }).flatMap(() => {
    cluster.memberOverrides = { 'node-2': { vitals: vitals({ poolsAtMs: cluster.nowMs, fullestPool }) } };
    return cluster.run(1);
  });
}

/** An outage begins as one kind of problem, and continues as another. */
function changedOutageMessages(): AlertMessage[] {
  const cluster = new ScriptedCluster({ channels: [channel('webhook', { extraKinds: ['acknowledged'] })] });
  cluster.memberOverrides = { 'node-4': { status: 'Offline' } };
  const messages = cluster.stop('node-4').run(30);
  cluster.memberOverrides = { 'node-4': { status: 'Online' } };
  return [...messages, ...cluster.run(2), ...cluster.acknowledge()];
}

/** A standalone server stops responding, and returns. */
function standaloneMessages(): AlertMessage[] {
  const server = new ScriptedCluster({ channels: [channel('webhook')] }, 1);
  server.overrides.cluster = { ...server.snapshot().cluster, clustered: false };
  server.memberOverrides = { 'node-1': { failure_domain: '' } };
  const { parts } = server.stop('node-1').snapshot();
  server.overrides.parts = { ...parts, members: parts.server };
  const messages = server.run(90);
  delete server.overrides.parts;
  return [...messages, ...server.start('node-1').run(60)];
}

let written: ReadonlySet<string>;
beforeAll(async () => {
  const messages = [
    ...messagesOfEachKind(),
    ...fullPoolMessages(),
    ...changedOutageMessages(),
    ...standaloneMessages(),
    ...(await simulatedMessages()),
  ];
  written = new Set(messages.flatMap(fieldsOfMessage));
}, TIMEOUT_MS);

test('writes every webhook field of the last release', () => {
  const released = readReleasedWebhooks().flatMap(({ body }) => fieldsOfMessage(body));
  expect([...new Set(released)].filter((field) => !written.has(field))).toEqual([]);
});
