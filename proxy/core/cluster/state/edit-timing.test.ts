import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { actorOf } from '#core/domain/activity/operator.ts';
import type { LifecycleEvent } from '#core/wire/event.ts';
import { type Spec, shownOf, startEditRecording } from '../testing/edit-recording.ts';

const NAMES = ['a', 'b', 'c'];
const [OWN, INHERITED] = ['limits.cpu', 'limits.memory'];

const step = fc.record({
  kind: fc.constantFrom('own', 'own', 'put', 'patch', 'rejected', 'list', 'gap', 'restart'),
  name: fc.constantFrom(...NAMES),
  user: fc.constantFrom('ana', 'ben', 'cem'),
  /** The time until the next step. */
  pauseMs: fc.constantFrom<number>(100, 700, 3000, 9000, 40_000),
  /** How long the member of `c` takes to apply a profile. */
  slowMs: fc.constantFrom(0, 0, 5000, 30_000),
  streamDelayMs: fc.constantFrom(0, 0, 300, 8000),
  readMs: fc.constantFrom(20, 20, 900, 6000),
  losesReading: fc.constantFrom(false, false, true),
});
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/** Plays the steps on a server whose edits number their values, so that a difference tells which edits it covers. */
function play(steps: readonly Step[], namesUser = true) {
  const authors = [''];
  const values = new Map([...NAMES, 'web'].map((name) => [name, 0]));
  const edits = new Map<string, number[]>([...values.keys()].map((name) => [name, []]));
  const specsOf = (names: readonly string[]): Record<string, Spec> =>
    Object.fromEntries(
      names.map((name) => [
        name,
        {
          member: name,
          own: { [OWN]: String(values.get(name)) },
          inherited: { [INHERITED]: String(values.get('web')) },
        },
      ]),
    );
  let ping = (onPong: () => void): void => onPong();
  const rollcall = startEditRecording(specsOf(NAMES), (onPong) => ping(onPong));
  const queue: { atMs: number; run(): void }[] = [];
  const after = (ms: number, task: () => void): void =>
    void queue.push({ atMs: rollcall.now() + ms, run: task });
  /** Events are lost if the socket closes before they arrive, and readings if Rollcall restarts. */
  let [socket, run, isOpen, streamFreeAtMs] = [0, 0, true, 0];
  ping = (onPong) => {
    const sentOn = socket;
    if (isOpen) after(Math.max(1, streamFreeAtMs - rollcall.now()), () => sentOn === socket && onPong());
  };

  const read = (names: readonly string[], { readMs, losesReading }: Partial<Step>): void => {
    const [specs, reader] = [specsOf(names), run];
    after(readMs ?? 20, () => {
      if (losesReading || reader !== run) return;
      rollcall.put(specs, readMs ?? 20);
      after(400, rollcall.compare);
    });
  };
  const send = (name: string, user: string | null, each: Step): void => {
    if (!isOpen) return;
    streamFreeAtMs = Math.max(streamFreeAtMs, rollcall.now() + each.streamDelayMs);
    const [sentOn, delayMs] = [socket, streamFreeAtMs - rollcall.now()];
    after(delayMs, () => {
      if (sentOn !== socket) return;
      if (name === 'web') rollcall.editProfile(name, user ?? '', delayMs);
      else rollcall.edit(name, user, delayMs);
      read(name === 'web' ? NAMES : [name], each);
      if (name === 'web') after(2000, () => read(NAMES, each));
    });
  };
  const save = (name: string, user: string): void => {
    values.set(name, authors.length);
    edits.get(name)?.push(authors.length);
    authors.push(user);
  };
  const saveProfile = (each: Step, reachesOthers: boolean): void => {
    save('web', each.user);
    // On LXD 6, the member that received the command names the user.
    after(10, () => send('a', namesUser ? each.user : null, each));
    if (!reachesOthers) return;
    after(20, () => send('b', null, each));
    after(30 + each.slowMs, () => send('c', null, each));
  };
  const actions: Record<Step['kind'], (each: Step) => void> = {
    own(each) {
      save(each.name, each.user);
      after(10, () => send(each.name, each.user, each));
    },
    put(each) {
      saveProfile(each, true);
      after(40 + each.slowMs, () => send('web', each.user, each));
    },
    patch(each) {
      send('web', each.user, each);
      after(30, () => saveProfile(each, false));
    },
    rejected: (each) => send('web', each.user, each),
    list: (each) => read(NAMES, each),
    gap(each) {
      const closed = (socket += 1);
      isOpen = false;
      rollcall.disconnect();
      after(1000 + each.slowMs, () => {
        if (closed !== socket) return;
        isOpen = true;
        rollcall.reconnect();
        read(NAMES, each);
      });
    },
    restart(each) {
      [socket, run, isOpen] = [socket + 1, run + 1, true];
      save(each.name, each.user);
      rollcall.restart(specsOf(NAMES));
    },
  };

  let startMs = 0;
  for (const each of steps) {
    after(startMs, () => actions[each.kind](each));
    startMs += each.pauseMs;
  }
  after(startMs + 60_000, () => read(NAMES, {}));
  // Every poll of the members publishes a snapshot.
  for (let ms = 0; ms < startMs + 200_000; ms += 5000) after(ms, rollcall.compare);
  while (queue.length > 0) {
    queue.sort((a, b) => a.atMs - b.atMs);
    const next = queue.shift();
    rollcall.wait((next?.atMs ?? 0) - rollcall.now());
    next?.run();
  }
  return { records: rollcall.records, shown: rollcall.events(), authors, values, edits };
}

const differencesIn = (events: readonly LifecycleEvent[], subject: string, key: string) =>
  events
    .filter((event) => event.subject === subject)
    .flatMap((event) =>
      (event.edit?.differences ?? [])
        .filter((each) => each.key === key)
        .map(({ before, after }) => ({ event, before: Number(before), after: Number(after) })),
    )
    .toSorted((a, b) => a.after - b.after);

/** Two events of one millisecond can differ only in their IDs. */
const contentsOf = (events: readonly LifecycleEvent[]): string[] =>
  events.map((event) => JSON.stringify({ ...event, id: 0 })).toSorted();

const scenario = fc.array(step, { minLength: 1, maxLength: 12, size: 'max' });
const RUNS = { seed: 152, numRuns: 300 };

it('shows every difference of every instance once', async () => {
  await fc.assert(
    fc.property(scenario, (steps) => {
      const { shown, values } = play(steps);
      for (const name of NAMES)
        for (const [key, last] of [
          [OWN, values.get(name)],
          [INHERITED, values.get('web')],
        ] as const) {
          const chain = differencesIn(shown, name, key);
          expect([...chain.map(({ before }) => before), last]).toEqual([
            0,
            ...chain.map(({ after }) => after),
          ]);
        }
    }),
    RUNS,
  );
});

const stepsOf = (...all: [Step['kind'], Step['user'], Partial<Step>?][]): Step[] =>
  all.map(([kind, user, rest]) => ({
    kind,
    user,
    name: 'a',
    pauseMs: 100,
    slowMs: 0,
    streamDelayMs: 0,
    readMs: 20,
    losesReading: false,
    ...rest,
  }));

/** Overlaps that are too rare for the seeded runs to include. */
const RARE_OVERLAPS = [
  stepsOf(['patch', 'ben'], ['patch', 'ana', { pauseMs: 3000, streamDelayMs: 8000 }], ['gap', 'cem']),
  stepsOf(['put', 'ben', { slowMs: 30_000 }], ['rejected', 'ana'], ['restart', 'ana']),
  stepsOf(['rejected', 'ana'], ['put', 'cem', { slowMs: 5000 }], ['put', 'cem']),
  stepsOf(['put', 'ana'], ['put', 'ben', { pauseMs: 9000, slowMs: 30_000 }], ['restart', 'ben']),
  stepsOf(
    ['own', 'ana', { name: 'c' }],
    ['put', 'ben', { slowMs: 5000 }],
    ['rejected', 'ana'],
    ['own', 'ana', { name: 'c' }],
  ),
  stepsOf(
    ['gap', 'ana', { pauseMs: 3000, slowMs: 5000 }],
    ['own', 'ana', { pauseMs: 3000 }],
    ['patch', 'cem', { readMs: 900 }],
    ['rejected', 'ben', { losesReading: true }],
  ),
  stepsOf(
    ['put', 'cem', { slowMs: 30_000 }],
    ['rejected', 'ana', { pauseMs: 9000 }],
    ['gap', 'cem', { pauseMs: 9000, slowMs: 30_000 }],
    ['put', 'ana', { slowMs: 30_000 }],
  ),
  stepsOf(
    ['put', 'ana', { pauseMs: 9000, streamDelayMs: 8000, losesReading: true }],
    ['own', 'ben', { pauseMs: 40_000 }],
    ['rejected', 'ben', { pauseMs: 3000, losesReading: true }],
    ['patch', 'ben', { pauseMs: 9000, losesReading: true }],
  ),
];

it.each([
  ['name the user', true],
  ['name no user', false],
])('names no wrong author if the echoes %s', async (_title, namesUser) => {
  await fc.assert(
    fc.property(scenario, (steps) => {
      const { shown, authors, edits } = play(steps, namesUser);
      for (const subject of NAMES) {
        for (const { event } of differencesIn(shown, subject, INHERITED)) expect(actorOf(event)).toBeNull();
        const found = differencesIn(shown, subject, OWN);
        for (const [event, differences] of Map.groupBy(found, (each) => each.event)) {
          const named = event.edit?.authors ?? [actorOf(event)].filter((name) => name !== null);
          const editors = (edits.get(subject) ?? [])
            .filter((each) => differences.some(({ before, after }) => each > before && each <= after))
            .map((each) => authors[each]);
          expect(editors).toEqual(expect.arrayContaining(named));
          if (named.length > 0) expect(new Set(named)).toEqual(new Set(editors));
        }
      }
    }),
    { ...RUNS, examples: RARE_OVERLAPS.map((steps) => [steps]) },
  );
});

it.each([true, false])(
  'names every author if the edits do not overlap and no event is lost (echoes name the user: %s)',
  async (namesUser) => {
    await fc.assert(
      fc.property(scenario, (all) => {
        const steps = all
          .filter(({ kind }) => kind !== 'gap' && kind !== 'restart')
          .map((each) => ({ ...each, pauseMs: 50_000, losesReading: false }));
        const { shown } = play(steps, namesUser);
        const credited = shown.filter(({ edit }) => edit && edit.differences.length > 0 && !edit.inherited);
        const usersOf = (isOwn: boolean) =>
          steps.filter(({ kind }) => kind !== 'list' && (kind === 'own') === isOwn).map(({ user }) => user);
        expect(credited.map(actorOf)).toEqual(usersOf(true));
        expect(shown.filter(({ subject }) => subject === 'web').map(actorOf)).toEqual(usersOf(false));
      }),
      RUNS,
    );
  },
);

it('does not depend on the order of the records', async () => {
  await fc.assert(
    fc.property(scenario, (steps) => {
      const { records, shown } = play(steps);
      expect(contentsOf(shownOf(records.toReversed()))).toEqual(contentsOf(shown));
    }),
    RUNS,
  );
});
