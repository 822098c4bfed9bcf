/** What Rollcall itself takes of a machine: memory and processor time, with nobody looking and with fifty viewers. */
import { setTimeout as sleep } from 'node:timers/promises';
import { InstancesAnswer } from '../proxy/wire/detail.ts';
import { type Rollcall, startRollcall } from './actors/rollcall.ts';
import { startSimulated } from './actors/upstream.ts';
import { startViewers } from './actors/viewers.ts';
import { runBenchmark } from './harness/command.ts';
import { figure } from './harness/format.ts';
import type { Findings, Goal } from './harness/report.ts';

/** `most`: memory in MiB, and processor time with nobody looking in % of a core. */
const SCENES = [
  { name: '3 members', members: 3, most: { memory: 120, cpu: 1 } },
  { name: '200 members', members: 200, most: { memory: 200, cpu: 5 } },
  { name: '1,000 members', members: 1000, most: { memory: 450, cpu: 15 } },
  { name: '200 members, 12,000 instances', members: 200, instances: 12_000 },
] as const;
type SceneName = (typeof SCENES)[number]['name'];

const VIEWERS = 50;
/** The first minute is dearer: connections are made, and the long lists are read. */
const SETTLE_MS = 60_000;
const WITH_VIEWERS_MS = 45_000;

type Taken = {
  /** The most of all readings, one a second, MiB. */
  memory: number;
  /** % of a core. */
  cpu: number;
};

async function watch({ cpuSeconds, residentBytes }: Rollcall, forMs: number): Promise<Taken> {
  const [cpuBefore, fromMs] = [cpuSeconds(), performance.now()];
  let most = 0;
  while (performance.now() - fromMs < forMs) {
    await sleep(1000);
    most = Math.max(most, residentBytes());
  }
  const seconds = (performance.now() - fromMs) / 1000;
  return { memory: most / 2 ** 20, cpu: ((cpuSeconds() - cpuBefore) / seconds) * 100 };
}

type Found = { alone: Taken; watched: Taken; bytesPerS: number };

async function requireInstances({ url, key }: Rollcall, count: number): Promise<void> {
  const { value } = InstancesAnswer.parse(await (await fetch(`${url}/api/clusters/${key}/instances`)).json());
  if (value?.length !== count)
    throw new Error(`Rollcall has read ${value?.length ?? 0} of ${count} instances`);
}

async function measure(rollcall: Rollcall, aloneMs: number, instances?: number): Promise<Found> {
  // What renders pages is loaded with the first one, and stays.
  await (await fetch(`${rollcall.url}/clusters/${rollcall.key}`)).text();
  await sleep(SETTLE_MS);
  const alone = await watch(rollcall, aloneMs);
  const viewers = await startViewers({ url: rollcall.url, key: rollcall.key, count: VIEWERS });
  const before = await viewers.totals();
  const watched = await watch(rollcall, WITH_VIEWERS_MS);
  const after = await viewers.totals();
  await viewers.close();
  if (after.failures > 0) throw new Error(`${after.failures} streams were cut off`);
  const bytes = (after.streamBytes - before.streamBytes) / VIEWERS;
  if (instances !== undefined) await requireInstances(rollcall, instances);
  return { alone, watched, bytesPerS: (bytes * 1000) / WITH_VIEWERS_MS };
}

const goal = (what: string, is: number, most: number, unit: string): Goal => ({
  what,
  goal: `at most ${most} ${unit}`,
  is: `${figure(is)} ${unit}`,
  met: is <= most,
});

/** Of the scenes that could be measured. */
function goalsOf(found: ReadonlyMap<SceneName, Found>): Goal[] {
  const sized = SCENES.flatMap((scene) => {
    const one = found.get(scene.name);
    return 'most' in scene && one !== undefined ? [{ ...scene, ...one }] : [];
  });
  const [usual, full] = [found.get('200 members'), found.get('200 members, 12,000 instances')];
  const large = found.get('1,000 members');
  return [
    ...sized.map(({ name, alone, most }) =>
      goal(`memory of Rollcall, ${name}`, alone.memory, most.memory, 'MiB'),
    ),
    ...(usual && full
      ? [
          goal(
            'what 12,000 instances add to that, 200 members',
            full.alone.memory - usual.alone.memory,
            100,
            'MiB',
          ),
        ]
      : []),
    ...sized.map(({ name, alone, most }) =>
      goal(`processor time with no viewer, ${name}`, alone.cpu, most.cpu, '% of a core'),
    ),
    ...sized.map(({ name, alone, watched }) =>
      goal(`what ${VIEWERS} viewers add to that, ${name}`, watched.cpu - alone.cpu, 5, '% of a core'),
    ),
    ...(large ? [goal('stream to each reader, 1,000 members', large.bytesPerS / 1000, 15, 'kB/s')] : []),
  ];
}

await runBenchmark({
  name: 'proxy',
  summary: `Memory and processor time of Rollcall for clusters of several sizes, alone and with ${VIEWERS} viewers.`,
  option: ['minutes', 1],
  async measure(minutes, scope, progress): Promise<Findings> {
    const underWay: Promise<[SceneName, Found] | null>[] = [];
    for (const { name, members, ...more } of SCENES) {
      const leftOut = (error: unknown): null => {
        progress(`${name} is left out: ${String(error)}`);
        return null;
      };
      progress(`starting with ${name}`);
      const instances = 'instances' in more ? more.instances : undefined;
      const rollcall = await startSimulated(scope, members, instances)
        .then((upstream) => startRollcall(scope, upstream))
        .catch(leftOut);
      if (rollcall !== null)
        underWay.push(measure(rollcall, minutes * 60_000, instances).then((taken) => [name, taken], leftOut));
    }
    progress(`measuring all of them for ${figure(minutes + (SETTLE_MS + WITH_VIEWERS_MS) / 60_000)} minutes`);
    const found = new Map((await Promise.all(underWay)).filter((each) => each !== null));
    if (found.size === 0) throw new Error('nothing was measured');
    return {
      goals: goalsOf(found),
      tables: [
        {
          title: 'What Rollcall takes',
          columns: [
            '',
            'memory, MiB',
            'with viewers',
            'processor, % of a core',
            'with viewers',
            'stream, kB/s',
          ],
          rows: [...found].map(([name, { alone, watched, bytesPerS }]) => [
            name,
            ...[alone.memory, watched.memory, alone.cpu, watched.cpu, bytesPerS / 1000].map(figure),
          ]),
        },
      ],
      series: [],
      notes: [
        `Simulated clusters, all at once, each with a Rollcall of its own, a minute after its start. Memory: resident, the most of ` +
          `one reading a second. Viewers: ${VIEWERS} streams, compressed.`,
      ],
    };
  },
});
