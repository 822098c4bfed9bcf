import { expect, it } from 'vitest';
import type { Problem } from '~wire/incident.ts';
import type { ReviewBar, ReviewLane } from '~wire/review.ts';
import { courseOf, momentOf, previewOf } from './lane-course.ts';

const DOWN: ReviewBar = { state: 'down', fromMs: 100, toMs: 200 };
const lane = (member: string, name = member): ReviewLane => ({
  subject: { kind: name === member ? 'member' : 'instance', name, member },
  label: '',
  bars: [DOWN],
});

it('lays the worst bar over the recorded states, and leaves unread time blank', () => {
  const recorded = [{ fromMs: 50, toMs: 120, value: { shape: 'online', label: 'Online' } }] as const;
  const bars: ReviewBar[] = [
    { ...DOWN, state: 'degraded' },
    DOWN,
    { state: 'unknown', fromMs: 300, toMs: null },
  ];
  expect(
    courseOf(bars, recorded, 400).map(({ fromMs, toMs, value }) => `${fromMs}-${toMs} ${value.label}`),
  ).toEqual(['50-100 Online', '100-120 Down', '120-200 Down', '300-400 Unknown']);
});

it("draws the time between the last reading and a failure as the instance's page does", () => {
  const recorded = [
    { fromMs: 0, toMs: 60, value: { shape: 'online', label: 'Running' } },
    { fromMs: 60, toMs: 100, value: { shape: 'unknown', label: 'Unknown' } },
    { fromMs: 100, toMs: 200, value: { shape: 'offline', label: 'Down' } },
  ] as const;
  expect(courseOf([DOWN], recorded, 200)).toEqual(recorded);
});

it('links a lane to a time after the detection, or to the present while the incident is open', () => {
  const problem: Problem = {
    key: 'a',
    subject: lane('h1').subject,
    cause: 'member-down',
    severity: 'degraded',
    text: '',
    startedAtMs: 100,
    witnessed: true,
    endedAtMs: 200,
  };
  const at = (own: ReviewLane, visibleAtMs: number, endedAtMs: number | null = 200) =>
    momentOf(
      own,
      { problems: [problem], endedAtMs },
      {
        log: [{ atMs: 100, visibleAtMs, witnessed: true, level: 'degraded', text: '', problems: ['a'] }],
        moments: { beforeAtMs: 99, duringAtMs: visibleAtMs, afterAtMs: 230 },
      },
    );
  expect(at(lane('h1'), 110)).toBe(150);
  expect(at(lane('h1', 'web'), 190)).toBe(190);
  expect(at({ ...lane('h1', 'web'), bars: [] }, 110)).toBe(230);
  expect(at({ ...lane('h1', 'web'), outage: '1 min' }, 110)).toBe(230);
  expect(at(lane('h1'), 110, null)).toBe('live');
});

it('shows instances of every member in the collapsed list', () => {
  const lanes = ['a', 'b'].flatMap((member) => [
    lane(member),
    ...Array.from({ length: 10 }, (_, index) => lane(member, `${member}${index}`)),
  ]);
  expect(
    previewOf(lanes)
      .map(({ subject }) => subject.name)
      .join(' '),
  ).toBe('a a0 a1 a2 a3 b b0 b1 b2');
});

it.each([
  [180, 180],
  [210, 150],
])('links a lane to the worst moment %d only if its bar includes it', (duringAtMs, atMs) => {
  const moments = { beforeAtMs: 99, duringAtMs, afterAtMs: 230 };
  expect(momentOf(lane('h1'), { problems: [], endedAtMs: 220 }, { log: [], moments })).toBe(atMs);
});

it('draws an unknown bar as unreachable only during an outage of the whole cluster', () => {
  const course = courseOf([{ state: 'unknown', fromMs: 0, toMs: 300 }], [], 400, [
    { fromMs: 100, toMs: 300 },
  ]);
  expect(course.map(({ fromMs, value }) => [fromMs, value.shape])).toEqual([
    [0, 'unknown'],
    [100, 'offline'],
  ]);
});
