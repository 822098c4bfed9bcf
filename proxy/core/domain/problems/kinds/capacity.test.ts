import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { trackProblems } from '#core/domain/problems/tracker.ts';
import { REPLICAS_NOTE } from '#core/domain/resources/pools.ts';
import { DEFAULT_THRESHOLDS } from '#core/domain/resources/thresholds.ts';
import { one, testReasons, three, two, verdictOf } from '#core/domain/testing/reasons.ts';
import {
  GIB,
  MINUTE,
  NOW_MS,
  SECOND,
  type SnapshotOverrides,
  memberRow,
  online,
  pollState,
  snapshotOf,
  vitals,
} from '#core/domain/testing/snapshots.ts';
import type { MemberMetrics } from '#core/wire/member-metrics.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { ClusterSnapshot, Member, PoolTotal } from '#core/wire/snapshot.ts';

const pool = (usedGib: number, name = 'local', totalGib = 1000): Partial<MemberMetrics> => ({
  fullestPool: { name, usedBytes: usedGib * GIB, totalBytes: totalGib * GIB },
});
const memory = (usedGib: number): Partial<MemberMetrics> => ({
  memory: { totalBytes: 100 * GIB, usedBytes: usedGib * GIB, freeBytes: null },
});
const having = (member: Member, numbers: Partial<MemberMetrics>): Member => ({
  ...member,
  vitals: vitals(numbers),
});

/** Three members with the given metrics, in order. */
const with3 = (...numbers: Partial<MemberMetrics>[]): SnapshotOverrides => ({
  members: [one, two, three].map((member, index) => having(member, numbers[index] ?? {})),
});

const total = (differs: Partial<PoolTotal>): PoolTotal => ({
  name: 'ceph',
  driver: 'ceph',
  remote: true,
  usedBytes: 0,
  totalBytes: 0,
  members: 3,
  ...differs,
});
const old = NOW_MS - 31 * SECOND;

testReasons(
  {
    'pool-full': [
      [
        'one member at 90%',
        with3(pool(900)),
        'notice',
        'Storage pool local is 90% full on node-1.',
        ['node-1'],
      ],
      [
        'one member at 95%',
        with3({}, pool(950)),
        'degraded',
        'Storage pool local is 95% full on node-2.',
        ['node-2'],
      ],
      [
        'local pools on several members',
        with3(pool(910), pool(944), pool(200)),
        'notice',
        'Storage pool local is 91% to 94% full on node-1 and node-2.',
        ['node-1', 'node-2'],
      ],
      [
        'a remote pool',
        { ...with3(pool(920, 'ceph'), pool(930, 'ceph'), {}), pools: [total({})] },
        'notice',
        `Storage pool ceph is 93% full. ${REPLICAS_NOTE}`,
      ],
      [
        'a pool assumed to be shared because all members report similar usage',
        with3(pool(960, 'ceph'), pool(960.5, 'ceph'), pool(960, 'ceph')),
        'degraded',
        'Storage pool ceph is 96% full.',
      ],
      [
        'known local pools with equal usage',
        { ...with3(pool(960), pool(960)), pools: [total({ name: 'local', remote: false })] },
        'degraded',
        'Storage pool local is 96% full on node-1 and node-2.',
        ['node-1', 'node-2'],
      ],
      [
        'an old reading within a slow polling interval',
        {
          ...with3({ ...pool(910), poolsAtMs: old }),
          rings: { pools: { ...pollState(), everyMs: MINUTE } },
        },
        'notice',
        'Storage pool local is 91% full on node-1.',
        ['node-1'],
      ],
    ],
    'memory-full': [
      ['at 90%', with3(memory(90)), 'notice', 'Memory is 90% used on node-1.', ['node-1']],
      [
        'at 97% and above',
        with3(memory(97), memory(99.9), memory(40)),
        'degraded',
        'Memory is 97% to 99% used on node-1 and node-2.',
        ['node-1', 'node-2'],
      ],
    ],
  },
  [
    ['pool-full', 'below 90%', with3(pool(899.9))],
    ['pool-full', 'for a stale reading', with3({ ...pool(990), poolsAtMs: old })],
    ['pool-full', 'before the first reading', with3({ fullestPool: null, poolsAtMs: null })],
    ['pool-full', 'for a pool of size 0', with3(pool(0, 'local', 0))],
    ['memory-full', 'below 90%', with3(memory(89.9))],
    ['memory-full', 'for a stale reading', with3({ ...memory(99), resourcesAtMs: old })],
    [
      'memory-full',
      'where only free memory is known, which counts the page cache as used',
      with3({ memory: { totalBytes: 100 * GIB, usedBytes: null, freeBytes: GIB } }),
    ],
  ],
);

it('reports both severity levels for one pool, worst first', () => {
  const { level, reasons } = verdictOf(with3(pool(910), pool(970)));
  expect(level).toBe('degraded');
  expect(reasons.map(({ text }) => text)).toEqual([
    'Storage pool local is 97% full on node-2.',
    'Storage pool local is 91% full on node-1.',
  ]);
});

it('a notice leaves the cluster level at ok', () => {
  expect(verdictOf(with3(pool(940), memory(96)))).toMatchObject({
    level: 'ok',
    sentence: 'All 3 members are online and reachable.',
  });
});

describe('for any usage and number of members', () => {
  const uses = fc.array(fc.integer({ min: 0, max: 1000 }), { minLength: 1, maxLength: 12 });

  it('exactly the members at or above the limit are reported, once each', async () => {
    await fc.assert(
      fc.property(uses, (gib) => {
        const members = memberRow(gib.length, (name, number) =>
          // The sizes differ so that the pools are not detected as one shared pool.
          having(online(name), pool(gib[number - 1] ?? 0, 'local', 1000 + number)),
        );
        const poolReasons = verdictOf({ members }).reasons.filter(({ code }) => code === 'pool-full');
        const full = members.filter((_, index) => (gib[index] ?? 0) / (1001 + index) >= 0.9);
        expect(poolReasons.flatMap((reason) => reason.members).toSorted()).toEqual(
          full.map(({ server_name }) => server_name).toSorted(),
        );
      }),
    );
  });

  it('higher usage never lowers the severity', async () => {
    const rank = ['none', 'notice', 'degraded'];
    const loudness = (gib: readonly number[]): number =>
      Math.max(
        0,
        ...verdictOf(with3(...gib.map(memory)))
          .reasons.filter(({ code }) => code === 'memory-full')
          .map(({ level }) => rank.indexOf(level)),
      );
    const shares = fc.tuple(fc.nat(100), fc.nat(100), fc.nat(100));
    await fc.assert(
      fc.property(shares, fc.nat(2), fc.nat(100), (gib, which, more) => {
        const raised = gib.map((used, index) => (index === which ? Math.min(100, used + more) : used));
        expect(loudness(raised)).toBeGreaterThanOrEqual(loudness(gib));
      }),
    );
  });
});

it.each([
  ['notice', GIB / 2],
  ['degraded', GIB],
])('reports full memory with estimated VMs as %s if %d bytes are measured', (level, measuredBytes) => {
  const estimate = {
    totalBytes: GIB,
    usedBytes: GIB,
    freeBytes: null,
    measuredBytes,
    guestRam: 'estimated',
  } as const;
  expect(verdictOf(with3({ memory: estimate })).reasons).toMatchObject([
    { code: 'memory-full', level, text: expect.stringContaining('estimated') },
  ]);
});

/** Returns a function that lets a minute pass with these metrics of node-1, and returns the open problems. */
function track(pools: PoolTotal[], problems: ProblemRecord[] = [], watchedSinceMs = NOW_MS - 60 * MINUTE) {
  let snapshot = snapshotOf({ problems });
  return (numbers: Partial<MemberMetrics>) => {
    const nowMs = snapshot.observedAtMs + MINUTE;
    const scene = with3({ ...numbers, resourcesAtMs: nowMs, poolsAtMs: nowMs });
    snapshot = trackProblems(snapshot, snapshotOf({ ...scene, pools, observedAtMs: nowMs, watchedSinceMs }));
    return (snapshot.problems ?? []).filter(({ code, end }) => code.endsWith('-full') && end === undefined);
  };
}

describe('full memory beside a ZFS pool', () => {
  const ZFS = [total({ name: 'local', driver: 'zfs', remote: false })];
  const using = (instanceGib?: number, poolGib = 200): Partial<MemberMetrics> => ({
    ...pool(poolGib),
    memory: {
      totalBytes: 100 * GIB,
      usedBytes: 99 * GIB,
      freeBytes: null,
      ...(instanceGib !== undefined && { instanceBytes: instanceGib * GIB }),
    },
  });

  it.each([
    ['notice', 1, 200, /ZFS cache/],
    ['degraded', 93, 200, /used on node-1\.$/],
    ['degraded', 80, 1, /used on node-1\.$/],
  ])('is %s if the instances use %i GiB and the pool holds %i GiB', (level, instanceGib, poolGib, text) => {
    expect(verdictOf({ ...with3(using(instanceGib, poolGib)), pools: ZFS }).reasons).toMatchObject([
      { code: 'memory-full', level, text: expect.stringMatching(text) },
    ]);
  });

  it.each([
    ['notice', "the instances' use", using(1), using()],
    ['notice', "the pool's usage", using(1), { ...using(1), fullestPool: null }],
    ['degraded', "the instances' use", using(93), using()],
    ['degraded', "the pool's usage", using(80, 1), { ...using(80), fullestPool: null }],
  ])('stays %s if one reading lacks %s', (level, _figure, complete, partial) => {
    const pass = track(ZFS);
    expect([complete, partial, complete].map(pass)).toMatchObject([[{ level }], [{ level }], [{ level }]]);
  });

  it("is a fault if the instances' use stays unknown", () => {
    const pass = track(ZFS);
    expect([using(1), using(), using()].map(pass).at(-1)).toMatchObject([{ level: 'degraded' }]);
  });
});

describe('a pool whose file system reserves space', () => {
  const DIR = [total({ name: 'local', driver: 'dir', remote: false })];
  const reserving = (usedGib: number, reservedGib = 55): Partial<MemberMetrics> => ({
    fullestPool: {
      name: 'local',
      usedBytes: usedGib * GIB,
      totalBytes: 1000 * GIB,
      reservedBytes: reservedGib * GIB,
    },
  });

  it.each([
    [800, []],
    [860, [{ level: 'notice', params: { percent: 86 } }]],
    [945, [{ level: 'degraded', params: { percent: 95, isOutOfSpace: true } }]],
  ])('is judged by the usable space with %i of 1000 GiB used', (usedGib, expected) => {
    expect(track(DIR)(reserving(usedGib))).toMatchObject(expected);
  });

  it('stays a fault without the metrics of its containers, until space is freed', () => {
    const degraded = [{ level: 'degraded' }];
    expect([reserving(945), pool(945), pool(700)].map(track(DIR))).toMatchObject([degraded, degraded, []]);
  });

  it.each([
    [850, []],
    [860, [{ level: 'notice', params: { percent: 86 } }]],
    [900, [{ level: 'notice' }]],
    [905, [{ level: 'degraded' }]],
    [930, [{ level: 'degraded', params: { percent: 93 } }]],
  ])(
    'has the default reserve of ext4 without a measurement, with %i of 1000 GiB used',
    (usedGib, expected) => {
      expect(track(DIR)(pool(usedGib))).toMatchObject(expected);
    },
  );

  it.each([930, 950, 1000])('claims no measurement that it lacks, with %i of 1000 GiB used', (usedGib) => {
    const [problem] = track(DIR)(pool(usedGib));
    expect(problem?.params).not.toHaveProperty('isOutOfSpace');
    expect(problem?.params).not.toHaveProperty('reservedPercent');
  });

  it('says why the assumed reserve counts', () => {
    expect(verdictOf({ ...with3(pool(930)), pools: DIR }).reasons).toMatchObject([
      { text: expect.stringMatching(/93% full.*almost full.*ext4/) },
    ]);
  });

  it.each([0, 10])(
    'prefers a measured reserve of %i GiB, also while its containers are stopped',
    (reservedGib) => {
      expect(track(DIR)(reserving(880, reservedGib))).toEqual([]);
      const readings = [pool(930), reserving(930, reservedGib), pool(930), pool(930)];
      expect(readings.map(track(DIR)).map(([problem]) => problem?.level)).toEqual([
        'degraded',
        'notice',
        'notice',
        'notice',
      ]);
    },
  );

  describe('on btrfs', () => {
    const BTRFS = [total({ name: 'local', driver: 'btrfs', remote: false })];

    it.each([
      [1, 0.89, ['degraded']],
      [1, 0.75, []],
      [5, 0.897, ['degraded']],
      [5, 0.82, ['notice']],
      [30, 0.94, ['degraded']],
      [30, 0.87, []],
      [1000, 0.88, []],
      [1000, 0.93, ['notice']],
    ])('assumes a reserve in bytes, with %i GiB at a share of %d', (totalGib, used, levels) => {
      const problems = track(BTRFS)(pool(used * totalGib, 'local', totalGib));
      expect(problems.map(({ level }) => level)).toEqual(levels);
    });

    it('says why the assumed reserve counts', () => {
      expect(verdictOf({ ...with3(pool(4.45, 'local', 5)), pools: BTRFS }).reasons).toMatchObject([
        { text: expect.stringMatching(/89% full.*almost full.*btrfs.*10%/) },
      ]);
    });

    it('prefers a measured reserve', () => {
      const fullestPool = { name: 'local', usedBytes: 4.4 * GIB, totalBytes: 5 * GIB, reservedBytes: 0 };
      expect(track(BTRFS)({ fullestPool })).toEqual([]);
    });

    it('stays a fault while a restarted Rollcall does not know the driver yet', () => {
      const full = pool(4.45, 'local', 5);
      const pass = track([total({ name: 'local', driver: null, remote: null })], track(BTRFS)(full), NOW_MS);
      expect([full, full].map(pass)).toMatchObject([[{ level: 'degraded' }], [{ level: 'degraded' }]]);
    });
  });

  it.each(['zfs', 'lvm', null])('assumes no reserve for the driver %s', (driver) => {
    const pass = track([total({ name: 'local', driver, remote: false })]);
    expect([pool(880), pool(930)].map(pass)).toMatchObject([[], [{ level: 'notice' }]]);
  });

  it('stays a fault while a restarted Rollcall does not know the driver yet', () => {
    const pass = track([total({ name: 'local', driver: null, remote: null })], track(DIR)(pool(930)), NOW_MS);
    expect([pool(930), pool(930)].map(pass)).toMatchObject([
      [{ level: 'degraded' }],
      [{ level: 'degraded' }],
    ]);
  });

  it('lets a notice from version 1.4.0 wait for the first measurement, but not for long', () => {
    const stored = track(DIR)(reserving(930, 0)).map((each) => ({ ...each, params: { percent: 93 } }));
    expect([pool(930), pool(930)].map(track(DIR, stored, NOW_MS))).toMatchObject([
      [{ level: 'notice' }],
      [{ level: 'degraded' }],
    ]);
  });

  describe('without a measurement', () => {
    /** Returns the pool's level in each of three minutes, in which it is 93% full. */
    function levelsWith(differs: (nowMs: number) => Partial<ClusterSnapshot>): (string | undefined)[] {
      let snapshot = snapshotOf({ problems: [] });
      return [0, 1, 2].map((minutes) => {
        const nowMs = NOW_MS + minutes * MINUTE;
        const scene = { ...with3({ ...pool(930), poolsAtMs: nowMs }), pools: DIR, observedAtMs: nowMs };
        const next = snapshotOf({ ...scene, watchedSinceMs: NOW_MS - 60 * MINUTE, ...differs(nowMs) });
        snapshot = trackProblems(snapshot, next);
        return snapshot.problems?.find(({ code, end }) => code === 'pool-full' && end === undefined)?.level;
      });
    }
    const limitsOf = (name: string, notice: number, degraded: number): Partial<ClusterSnapshot> => ({
      thresholds: { ...DEFAULT_THRESHOLDS, pools: [{ name, notice, degraded }] },
    });

    it.each([
      ['local', 0.97, 0.99, undefined],
      ['local', 0.9, 0.95, 'notice'],
      ['other', 0.97, 0.99, 'degraded'],
    ])(
      'applies the limits of pool %s (%d, %d) without a reserve only to it',
      (name, notice, degraded, level) => {
        expect(levelsWith(() => limitsOf(name, notice, degraded))).toEqual([level, level, level]);
      },
    );

    it('waits for one after the first start, but not for long', () => {
      expect(levelsWith(() => ({ watchedSinceMs: NOW_MS }))).toEqual(['notice', 'notice', 'degraded']);
    });

    it('does not wait for one from Incus, which measures none', () => {
      const cluster = { ...snapshotOf().cluster, product: 'incus' as const };
      expect(levelsWith(() => ({ watchedSinceMs: NOW_MS, cluster }))).toEqual([
        'degraded',
        'degraded',
        'degraded',
      ]);
    });

    it('waits for one from a member that has just begun to respond, but only once', () => {
      const reconnected = (nowMs: number): Partial<ClusterSnapshot> => ({
        members: snapshotOf(with3({ ...pool(930), poolsAtMs: nowMs })).members.map((each) => ({
          ...each,
          probe: { ...each.probe, since: { atMs: nowMs, witnessed: true } },
        })),
      });
      expect(levelsWith(reconnected)).toEqual(['notice', 'notice', 'degraded']);
    });

    it('does not wait if the certificate cannot list the containers that would report it', () => {
      const { rings } = snapshotOf();
      const instances = { ...rings.instances, status: 'refused' } as const;
      const [first] = levelsWith(() => ({ watchedSinceMs: NOW_MS, rings: { ...rings, instances } }));
      expect(first).toBe('degraded');
    });
  });
});

it.each([
  ['lxd', '6.9', 'ceph', true],
  ['incus', '7.5.1', 'ceph', true],
  ['lxd', '6.10.2', 'ceph', false],
  ['lxd', '6.9', 'cephfs', false],
] as const)(
  'says whether %s %s counts the replicas of a %s pool',
  (product, serverVersion, driver, isSaid) => {
    const cluster = { ...snapshotOf().cluster, product, serverVersion };
    const { reasons } = verdictOf({ ...with3(pool(960, 'ceph')), cluster, pools: [total({ driver })] });
    expect(reasons).toMatchObject([{ level: 'degraded', text: expect.stringContaining('96% full') }]);
    expect(reasons[0]?.text.includes('replicas')).toBe(isSaid);
  },
);
