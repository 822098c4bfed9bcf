/** A channel with `projects` reads nothing about the instances of other projects, whatever the kind of problem. */

import { describe, expect, it } from 'vitest';
import { survivorsOn } from '#core/domain/database/cut-off.ts';
import { listParams } from '#core/domain/instances/instance-lists.ts';
import { parseQualifiedName } from '#core/domain/instances/instance-name.ts';
import { OUTCOMES } from '#core/domain/instances/workloads.ts';
import { CLUSTER } from '#core/domain/problems/kind.ts';
import { CODES } from '#core/domain/problems/registry.ts';
import { situationOf } from '#core/domain/problems/situation.ts';
import { problemInterval } from '#core/domain/testing/problem-intervals.ts';
import { MINUTE, NOW_MS, snapshotOf, threeHealthy } from '#core/domain/testing/snapshots.ts';
import type { TrackedProblem } from '#core/history/stored/incident-state.ts';
import type { ProblemSubject } from '#core/wire/incident.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { UnavailableResource } from '#core/wire/unavailable.ts';
import type { ReasonCode } from '#core/wire/verdict.ts';
import { Scenario, channel } from '#testing/incident-scenario.ts';
import { statusLinesOf } from '../digest/status.ts';
import { type Dispatch, createMessage, reportFor } from './dispatch.ts';
import { initialState } from './engine.ts';
import { notifyPastOutages } from './past-outages.ts';
import { updateRecord } from './record.ts';
import { createProblem, descriptionOf } from './tracked-problem.ts';
import { wordEnd, wordReminder, wordState } from './wording.ts';

const FOREIGN = /payroll|personnel/;
const [OWN, OTHER] = ['shop/web', 'personnel/payroll'];
const since = { atMs: NOW_MS - 5 * MINUTE, witnessed: true };

const unavailable = (
  kind: UnavailableResource['kind'],
  names: readonly string[],
  count = names.length,
): UnavailableResource => ({
  kind,
  name: 'a',
  since,
  instances: { count, names: names.map(parseQualifiedName) },
});

describe('every kind of problem', () => {
  // More than a list holds, so that the other project also has a count.
  const names = [OWN, ...Array.from({ length: 21 }, (_, index) => `${OTHER}-${index}`)];
  const lists = [...OUTCOMES, 'pending', 'stopping', 'unread', 'unseen', 'users', 'leftStopped', 'subjects'];
  const error = `Failed to start instance "payroll" in project "personnel"`;
  const params: ProblemRecord['params'] = Object.assign(
    { projects: ['personnel', 'shop'], watched: names, hidden: ['node-2'], workError: error },
    { topInstance: OTHER, topVolume: OTHER, queuedBehind: OTHER, addedLater: error },
    ...[...lists, survivorsOn('node-2'), 'listAddedLater'].map((list) => listParams(list, names)),
  );

  function subjectFor(code: ReasonCode): ProblemSubject {
    if (code === 'pool-unavailable') return { kind: 'pool', name: 'a', member: 'node-3' };
    if (code === 'network-unavailable') return { kind: 'network', name: 'a', member: 'node-3' };
    return { kind: 'member', name: 'node-3', member: 'node-3' };
  }

  /** Returns all that the channel can be sent about the problem. Each format renders only these messages. */
  function outputOf(code: ReasonCode, projects: string[] | null): string {
    const records = [subjectFor(code), CLUSTER].map((subject) =>
      problemInterval(code, subject, since.atMs, null, { params, members: ['node-3'] }),
    );
    const members = threeHealthy().map((each) => ({
      ...each,
      unavailable: [unavailable('pool', [OTHER, OWN]), unavailable('network', [OTHER, OWN])],
    }));
    const maintenanceRun = {
      ...({ id: 'run', startedAtMs: 0, member: 'node-3', position: 1, total: 3 } as const),
      ...({
        step: 'verifying',
        stepSinceMs: 0,
        pause: { kind: 'failure', message: error, atMs: 0 },
      } as const),
    };
    const recipient = channel('webhook', { projects });
    return JSON.stringify(
      records.map((record) => {
        const situation = situationOf(snapshotOf({ members, maintenanceRun, problems: [record] }), NOW_MS);
        const problem = { ...createProblem(descriptionOf(record), 'critical', since, NOW_MS), isOpen: true };
        const ended = [{ ...problem, endedAtMs: NOW_MS }];
        const dispatchOf = (open: TrackedProblem[]): Dispatch => {
          const changes = { changed: open, ended: open.length === 0 ? ended : [] };
          const updated = updateRecord(initialState('prod'), open, changes, situation, NOW_MS);
          if (updated === null) throw new Error('There is no incident.');
          return {
            ...{ ...updated, name: 'prod', open, situation, timeZone: 'UTC', nowMs: NOW_MS, afterMs: 0 },
            ...{ channels: [recipient], introducedTo: [], lastSent: [], wasAcknowledged: false },
            editEvidence: () => ({ events: [], instances: [] }),
            publicUrl: null,
          };
        };
        const keys = new Set([record.key]);
        const alert = { id: 'a', cluster: 'prod', members: [], text: error, beganAtMs: 0, endedAtMs: null };
        const head = { id: 'a', kind: 'began', alert: { ...alert, level: 'critical' } } as const;
        const messages = [dispatchOf([problem]), dispatchOf([])].flatMap((dispatch) => {
          const report = reportFor(recipient, dispatch);
          return [wordState(report, keys), wordEnd(report, keys), wordReminder(report)].map(
            (wording) => createMessage(recipient, head, wording, dispatch).message,
          );
        });
        const afterward = notifyPastOutages(ended, { ...dispatchOf([]), ended: [] }, '').messages;
        return [messages, afterward.map(({ message }) => message), statusLinesOf(situation, projects)];
      }),
    );
  }

  it.each(CODES)('names only the instances of the team in %s', (code) => {
    const output = outputOf(code, ['shop']);
    expect(output).toContain(OWN);
    expect(output.match(new RegExp(`.{0,60}(${FOREIGN.source})`, 'g'))).toBeNull();
    expect(outputOf(code, null)).toContain(OTHER);
  });
});

describe('an instance that a failed evacuation or restore has left stopped', () => {
  it.each([
    ['Failed migrating instance "payroll" in project "personnel": No space left', false],
    ['Failed migrating instance "web" in project "personnel": No space left', false],
    ['Failed starting instance "payroll": No space left', false],
    ['Migration API failure: No space left for personnel_payroll', false],
    ['Failed migrating instance "web" in project "shop": No space left', true],
    ['Failed starting instance "web": No space left', true],
  ])('has the error only if that is about this instance: %s', (workError, isQuoted) => {
    const cluster = new Scenario({
      channels: [channel('webhook', { name: 'shop', projects: ['shop'] }), channel('slack')],
    });
    const work = { id: 'a', operation: null, by: null, startedAtMs: since.atMs, endedAtMs: since.atMs };
    cluster.memberOverrides['node-4'] = {
      maintenance: { ...work, kind: 'evacuate', state: 'failed', error: workError, progress: null },
    };
    const cause = { kind: 'evacuate', member: 'node-4', failed: true } as const;
    cluster.overrides.instanceProblems = [
      { ...parseQualifiedName(OWN), kind: 'stopped', member: 'node-4', watched: true, since, cause },
    ];
    const quoting = cluster.run(90).filter((each) => JSON.stringify(each).includes('No space left'));
    expect(new Set(quoting.map((each) => each.channel))).toEqual(
      new Set(isQuoted ? ['shop', 'slack'] : ['slack']),
    );
  });
});

describe('an unavailable pool or network', () => {
  function textsOf(resource: UnavailableResource): Record<string, string> {
    const channels = [channel('slack', { name: 'shop', projects: ['shop'] }), channel('slack')];
    const cluster = new Scenario({ channels });
    cluster.memberOverrides['node-4'] = { unavailable: [resource] };
    return Object.fromEntries(cluster.run(30).map((each) => [each.channel, each.text]));
  }

  it.each(['pool', 'network'] as const)("names and counts the team's instances that need a %s", (kind) => {
    const { shop, slack } = textsOf(unavailable(kind, [OTHER, OWN]));
    expect(shop).toContain(`${OWN} depends on it.`);
    expect(shop).not.toMatch(FOREIGN);
    expect(slack).toContain(`2 instances depend on it: ${OTHER} and ${OWN}.`);
  });

  it('gives the team no count from a list that was cut', () => {
    const { shop } = textsOf(unavailable('pool', [OTHER], 60));
    expect(shop).toContain('Instances that use it cannot start.');
  });

  it("is not sent for another project's network, even if its instances are unknown", () => {
    const network = { ...unavailable('network', []), instances: null };
    expect(Object.keys(textsOf({ ...network, project: 'personnel' }))).toEqual(['slack']);
    expect(Object.keys(textsOf({ ...network, project: 'shop' }))).toEqual(['shop', 'slack']);
    expect(Object.keys(textsOf(network))).toEqual(['shop', 'slack']);
  });
});
