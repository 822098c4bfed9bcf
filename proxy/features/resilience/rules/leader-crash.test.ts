import { expect, it } from 'vitest';
import { instance } from '#core/domain/placement/testing/state.ts';
import { assessResilience } from './assess.ts';
import { predictFailure } from './failure.ts';
import { healing, host, hosts, inputOf, remote } from './testing/inputs.ts';
import type { ResilienceInput } from './types.ts';

const devices = { share: { type: 'disk', source: '/srv', path: '/mnt' } };
const FILES = instance('files', { project: 'r&d', status: 'Stopped', devices });
const affected = (options: Partial<ResilienceInput> = {}) =>
  inputOf([FILES, remote('web')], options, 'LXD 5.21');
const findingOf = (input: ResilienceInput) =>
  assessResilience(input).findings.find(({ code }) => code === 'healing-crash');

it('predicts the loss of quorum and no restart, even for a stopped instance on local storage', () => {
  expect(predictFailure(affected(), ['node-3'])).toMatchObject({
    quorum: { state: 'lost', remaining: 1 },
    outcomes: [{ restarts: 0, unknown: 1, leaderCrash: { losesQuorum: true } }],
  });
  expect(predictFailure(affected(), ['node-2']).quorum.state).toBe('holds');
  expect(assessResilience(affected()).summary).toContain('the leader can crash');
});

it('keeps quorum if a stand-by replaces the failed voter before healing starts', () => {
  const members = [...hosts(), host('node-4', { vote: null })];
  expect(predictFailure(affected({ members }), ['node-3'])).toMatchObject({
    quorum: { state: 'holds' },
    outcomes: [{ restarts: 0, leaderCrash: { losesQuorum: false } }],
  });
});

it('warns conditionally if the healing setting is unknown', () => {
  const input = affected(healing('unknown'));
  const { outcomes } = predictFailure(input, ['node-3']);
  expect(outcomes.map(({ leaderCrash }) => leaderCrash)).toEqual([{ losesQuorum: true }, undefined]);
  expect(findingOf(input)?.text).toContain('and healing is on');
  expect(assessResilience(input).summary).toContain('and healing is on');
});

it('names the crash as a limit if the instances cannot be read', () => {
  expect(assessResilience(affected({ instancesReadable: false })).limits.join(' ')).toContain(
    'crash the leader',
  );
});

it('suggests a quoted command for each instance', () => {
  expect(findingOf(affected({ instances: [FILES, instance('logs', { devices })] }))?.command).toBe(
    "lxc config set files cluster.evacuate=stop --project 'r&d' && lxc config set logs cluster.evacuate=stop --project default",
  );
});

it.each([
  ['with healing off', affected(healing('off'))],
  [
    'with an explicit mode',
    affected({ instances: [instance('files', { devices, config: { 'cluster.evacuate': 'stop' } })] }),
  ],
  ['on LXD 5.0', inputOf([FILES], {}, 'LXD 5.0')],
  ['on LXD 6.9', inputOf([FILES], {}, 'LXD 6.9')],
])('predicts no crash %s', (_title, input) => {
  expect(findingOf(input)).toBeUndefined();
  expect(predictFailure(input, ['node-3']).quorum.state).toBe('holds');
});
