import { QueryClient, QueryClientProvider } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { MemoryRouter } from 'react-router';
import { expect, it } from 'vitest';
import { asUnknown } from '~domain/instances/unknown-instances.ts';
import { MINUTE, NOW_MS, instance } from '~domain/testing/snapshots.ts';
import type { InstanceHistory } from '~wire/instance-history.ts';
import type { InstanceProblem } from '~wire/instance-problem.ts';
import type { PartState } from '~wire/snapshot.ts';
import { serverUiInstanceUrl } from '#web/core/url/instance-paths.ts';
import { InstanceState } from './InstanceState.tsx';
import { DismissButton, OpenProblem } from './OpenProblem.tsx';

const OK: PartState = { status: 'ok', failure: null, observedAtMs: NOW_MS, failingSinceMs: null };
const EARLIER_MS = NOW_MS - MINUTE;

const render = (node: ReactNode): string =>
  renderToStaticMarkup(
    <QueryClientProvider client={new QueryClient()}>
      <MemoryRouter>{node}</MemoryRouter>
    </QueryClientProvider>,
  );
const textOf = (html: string): string => html.replaceAll(/<[^>]+>/g, '');

function stateOf(overrides: Partial<InstanceHistory>, isAway = true): string {
  const history: InstanceHistory = {
    project: 'default',
    name: 'db-1',
    part: OK,
    value: instance('db-1', 'node-1'),
    fromMs: 0,
    toMs: NOW_MS,
    spans: [],
    gaps: [],
    events: [],
    hasMoreEvents: false,
    unreadable: 0,
    ...overrides,
  };
  return textOf(
    render(
      <InstanceState
        history={history}
        usage={undefined}
        row={history.value ?? undefined}
        isAway={isAway}
        nowMs={NOW_MS}
      />,
    ),
  );
}

it('names the start and the member', () => {
  expect(stateOf({})).toMatch(/^Started at .+, on node-1\.$/);
});

it('gives the last known state of an instance on an unreachable member', () => {
  const value = instance('db-1', 'node-1', {
    status: 'Unknown',
    lastKnown: { status: 'Running', atMs: EARLIER_MS },
  });
  expect(stateOf({ value })).toMatch(/Its host node-1 is unreachable\. Last known state: Running at /);
});

it('does not blame a reachable member for an unknown state', () => {
  const value = asUnknown(instance('db-1', 'node-1'), EARLIER_MS);
  expect(stateOf({ value }, false)).toMatch(/^The data is out of date.*Last known state: Running at /);
});

it('shows where a deleted instance was last seen', () => {
  const spans: InstanceHistory['spans'] = [
    {
      fromMs: 0,
      toMs: EARLIER_MS,
      state: 'observed',
      status: 'Stopped',
      member: 'node-2',
      condition: 'stopped',
    },
    { fromMs: EARLIER_MS, toMs: NOW_MS, state: 'absent', status: null, member: null, condition: 'absent' },
  ];
  expect(stateOf({ value: null, spans })).toMatch(/deleted or renamed\. It was last seen on node-2/);
});

it('does not claim a deletion if the instance list is denied', () => {
  expect(stateOf({ value: null, part: { ...OK, status: 'refused' } })).toMatch(/^The state is unknown/);
});

const STOPPED: InstanceProblem = {
  project: 'default',
  name: 'db-1',
  member: 'node-1',
  kind: 'stopped',
  since: { atMs: NOW_MS, witnessed: true },
  watched: true,
};

it.each<[Partial<InstanceProblem>, RegExp]>([
  [{ outOfMemory: true }, /^Since .+, on node-1\. It stopped without a request\. It ran out of memory\.$/],
  [
    { since: { atMs: NOW_MS, witnessed: false }, lastRunningAtMs: EARLIER_MS },
    /^Since a time between .+ and .+\. No request was seen\./,
  ],
  [
    { operation: { description: 'Restarting instance', by: 'ana', error: 'No disk' } },
    /by ana failed: .*No disk/,
  ],
  [{ kind: 'restart-loop', restarts: 4 }, /restarted 4 times/],
  [{ watched: false }, /only a notice/],
])('describes the problem %j', (overrides, text) => {
  expect(textOf(render(<OpenProblem problem={{ ...STOPPED, ...overrides }} nowMs={NOW_MS} />))).toMatch(text);
});

it('enables Dismiss only for operators, and gives viewers the reason', () => {
  const buttonOf = (isOperator: boolean): string =>
    render(<DismissButton cluster="prod" problem={STOPPED} isOperator={isOperator} />);
  expect(buttonOf(true)).not.toMatch(/disabled="/);
  expect(buttonOf(false)).toMatch(/aria-disabled="true".*Only operators can dismiss/);
});

it("encodes names in the link to the server's UI", () => {
  expect(serverUiInstanceUrl('https://lxd.example.org:8443', { project: 'a#b', name: 'db-1' })).toBe(
    'https://lxd.example.org:8443/ui/project/a%23b/instance/db-1',
  );
});
