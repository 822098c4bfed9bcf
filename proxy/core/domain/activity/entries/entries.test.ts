import { describe, expect, it } from 'vitest';
import { atSecond, ciJob, ran, sent } from '#core/domain/testing/activity.ts';
import { change } from '#core/domain/testing/history.ts';
import type { RecordedChange } from '#core/wire/change.ts';
import type { Difference } from '#core/wire/event.ts';
import type { Occurrence } from '#core/wire/occurrence.ts';
import { buildEntries } from './build.ts';
import { lowersProtection } from './kinds.ts';
import { groupEntries } from './rows.ts';
import { describeGroup, plainText } from './sentence.ts';

type Row = Occurrence | RecordedChange;
const changed = (seconds: number, more: Partial<RecordedChange>) =>
  change(atSecond(seconds), { before: null, after: null, ...more });

/** Returns each row as `KIND | PERSON | SENTENCE`, oldest first. */
function rowsOf(...rows: Row[]): string[] {
  const sorted = rows.toSorted((a, b) => a.atMs - b.atMs);
  const built = buildEntries(
    {
      occurrences: sorted.flatMap((each) => ('before' in each ? [] : each)),
      changes: sorted.filter((each) => 'before' in each),
    },
    (version) => ({ '5.21.1': 'LXD', '5.21.2': 'LXD', '6.0.4': 'Incus' })[version],
  );
  expect(built.flatMap(({ recordIds }) => recordIds)).toHaveLength(rows.length);
  return groupEntries(built.map(({ entry }) => entry)).map((group) =>
    [
      group[0].kind,
      group[0].people.join(),
      plainText(describeGroup(group, { cluster: 'prod', linkAtMs: null })),
    ].join(' | '),
  );
}

const edit = (seconds: number, name: string, by: string, key: string, before?: string, after?: string) => {
  const difference: Difference = { key, kind: 'changed', ...(before && { before }), ...(after && { after }) };
  return sent(seconds, 'instance-updated', name, by, { edit: { differences: [difference] } });
};
const MEMBER = '/cluster/members/node-1';
const VOLUME = '/storage-pools/local/volumes/custom';

describe('one request is one entry', () => {
  it.each<[string, Row[], string]>([
    [
      'a start',
      [sent(1, 'instance-started', 'db', 'ana'), ran([0, 1], 'Starting instance', 'db', 'ana')],
      'start-stop | ana | Started db',
    ],
    [
      "a replicator's run, which moves nothing",
      [
        ran([0.5, 1], 'Migrating instance', 'db', '22'.repeat(32), { location: 'node-2' }),
        ran([0, 1.1], 'Replicating instance', 'db'),
        sent(1.2, 'replicator-run', '/replicators/offsite', 'ana'),
        ran([0, 1.3], 'Running replicator', '/replicators/offsite'),
      ],
      'other | ana | Ran the replicator offsite',
    ],
    [
      'an instance that LXD 6.10 receives from another server',
      [
        sent(0, 'instance-created', 'db', 'ana'),
        ran([0, 5], 'Creating instance', '/projects/default', 'ana'),
      ],
      'other | ana | Created db',
    ],
    [
      'a transfer that fails before the instance has a name',
      [
        ran([0, 5], 'Creating instance', '/projects/default', 'ana', {
          status: 'Failure',
          status_code: 400,
          err: 'no space',
        }),
      ],
      'failed | ana | “Creating instance” failed: “no space”',
    ],
    [
      'a snapshot without an event',
      [ran([0, 1], 'Snapshotting instance', 'db', 'ana')],
      'other | ana | Created a snapshot of db',
    ],
    [
      'the deletion of a snapshot without an event',
      [ran([0, 1], 'Deleting snapshot', 'db', 'ana')],
      'data-removed | ana | Deleted a snapshot of db',
    ],
    [
      'a forced stop',
      [
        sent(0.1, 'instance-paused', 'db', 'ana'),
        sent(0.2, 'instance-resumed', 'db', 'ana'),
        sent(1, 'instance-stopped', 'db', 'ana'),
        sent(1.1, 'instance-shutdown', 'db'),
        ran([0, 1], 'Stopping instance', 'db', 'ana'),
      ],
      'start-stop | ana | Stopped db',
    ],
    [
      'the edit of a profile, which LXD 6.10 passes on to the other members',
      [
        ran([0.7, 1.1], 'Updating profile', '/profiles/web', '22'.repeat(32), { location: 'node-2' }),
        sent(1.3, 'profile-updated', '/profiles/web', 'ana'),
        ran([0, 1.3], 'Updating profile', '/profiles/web', 'ana'),
      ],
      'edit | ana | Edited the profile web',
    ],
    [
      'a log file, which has the path of a backup',
      [sent(1, 'instance-log-retrieved', 'db/backups/lxc.log', 'ana')],
      'other | ana | Read a log of db',
    ],
    [
      'an upgrade, with the restart of its daemon',
      [
        changed(1, { kind: 'version', before: '5.21.1', after: '5.21.2' }),
        changed(3, { kind: 'daemon-restart' }),
      ],
      'host |  | node-1 was upgraded from LXD 5.21.1 to 5.21.2',
    ],
    [
      'a rename on Incus, whose operation has the old name',
      [
        ran([0, 0], 'Renaming instance', 'db', null),
        sent(0.3, 'instance-renamed', 'old', 'ben', { previousName: 'db' }),
      ],
      'edit | ben | Renamed db to old',
    ],
    [
      'the removal of a client by the beginning of its fingerprint',
      [
        sent(0, 'certificate-deleted', `/certificates/${'ab'.repeat(32)}`, null, { location: 'node-2' }),
        sent(0.1, 'certificate-deleted', `/certificates/${'ab'.repeat(6)}`, 'ana'),
      ],
      'access | ana | Removed the client abababababab',
    ],
    [
      'the use of a token',
      [
        ran([-9, 0], 'Certificate add token', null, 'root', { id: 'a', class: 'token', status_code: 401 }),
        sent(0.1, 'operation-cancelled', '/operations/a'),
        sent(0.2, 'certificate-created', `/certificates/${'ab'.repeat(32)}`, null, { subjectName: 'ana' }),
      ],
      'access |  | The client ana was trusted',
    ],
    [
      'the revocation of a token',
      [
        ran([-9, 0], 'Certificate add token', null, 'root', { id: 'a', class: 'token', status_code: 401 }),
        sent(0.1, 'operation-cancelled', '/operations/a', 'ben'),
      ],
      'access | ben | A token was used, was revoked or expired: “Certificate add token”',
    ],
    [
      'the edit of a profile that fails on another member',
      [
        ran([0.5, 0.7], 'Updating profile', '/profiles/web', '22'.repeat(32), {
          location: 'node-2',
          err: 'busy',
        }),
        ran([0, 1.1], 'Updating profile', '/profiles/web', 'ana', { err: 'node-2 is busy' }),
      ],
      'failed | ana | The edit of the profile web failed: “node-2 is busy”',
    ],
    ['a launch', ciJob(0, 'db', 'ana').slice(0, 3), 'other | ana | Launched db'],
    [
      'a forced deletion, with its snapshots',
      [
        ...ciJob(0, 'db', 'ben').slice(5),
        sent(92.5, 'instance-snapshot-deleted', 'db/snapshots/snap0', 'ben'),
      ],
      'data-removed | ben | Deleted db',
    ],
    [
      'a rebuild, which sends no event',
      [
        sent(1, 'instance-shutdown', 'db', 'ana'),
        ran([2, 9], 'Rebuilding instance', 'db', 'ana'),
        sent(10, 'instance-started', 'db', 'ana'),
      ],
      'data-removed | ana | Rebuilt db',
    ],
    [
      'a restore, whose operation alone names the user',
      [
        sent(1, 'instance-stopped', 'db'),
        sent(3, 'instance-restored', 'db', null, { snapshot: 'snap41' }),
        sent(4, 'instance-started', 'db'),
        ran([0, 4], 'Restoring snapshot', 'db', 'ben'),
      ],
      'data-removed | ben | Restored db from the snapshot snap41',
    ],
    [
      'a move',
      [
        sent(5, 'instance-migrated', 'db', null, { movedTo: 'node-2' }),
        ran([0, 6], 'Migrating instance', 'db', 'ana'),
        ran([1, 5], 'Migrating instance', 'db', 'f'.repeat(64), { class: 'websocket' }),
        ran([1, 5], 'Creating instance', 'db', 'f'.repeat(64), { location: 'node-2' }),
      ],
      'start-stop | ana | Moved db from node-1 to node-2',
    ],
    [
      'the deletion of a volume, whose paths differ',
      [
        sent(1, 'storage-volume-deleted', `${VOLUME}/default_old`, 'ben'),
        ran([0, 1], 'Deleting storage volume', `${VOLUME}/old`, 'ben'),
      ],
      'data-removed | ben | Deleted the volume old in pool local',
    ],
    [
      'the edit of a network, which each member reports',
      ['node-1', 'node-2', 'node-3'].map((location, index) =>
        sent(index / 10, 'network-updated', '/networks/br0', index === 1 ? 'ana' : null, { location }),
      ),
      'edit | ana | Edited the network br0',
    ],
    [
      'an evacuation',
      [
        changed(0, { kind: 'maintenance', after: 'evacuation started', note: 'by ana' }),
        changed(1, { kind: 'status', before: 'Online', after: 'Evacuated' }),
        sent(60, 'cluster-member-evacuated', MEMBER, 'ana'),
        ran([0, 60], 'Evacuating cluster member', 'db', 'ana'),
        changed(61, { kind: 'maintenance', after: 'evacuation finished' }),
      ],
      'host | ana | Evacuated node-1',
    ],
    [
      'the edit of a member',
      [
        sent(0, 'cluster-member-updated', MEMBER, 'ana'),
        changed(2, { kind: 'failure-domain', before: 'a', after: 'b' }),
      ],
      'edit | ana | Changed node-1: failure domain a → b',
    ],
    [
      'a new client',
      [
        sent(0, 'certificate-created', `/certificates/${'a'.repeat(64)}`, 'ana', {
          subjectName: 'laptop',
          isUnrestricted: true,
        }),
      ],
      'access | ana | Trusted the client laptop without restrictions',
    ],
  ])('%s', (_title, rows, expected) => {
    expect(rowsOf(...rows)).toEqual([expected]);
  });
});

describe('a failure', () => {
  it("has its subject and the server's error", () => {
    expect(
      rowsOf(
        sent(1, 'instance-shutdown', 'db'),
        ran([0, 2], 'Starting instance', 'db', 'ana', { err: 'no init' }),
      ),
    ).toEqual(['failed | ana | The start of db failed: “no init”']);
  });

  it('is not hidden by the event of a restore that went on', () => {
    const rows = [
      sent(9, 'cluster-member-restored', MEMBER, 'ana'),
      ran([0, 9], 'Restoring cluster member', null, 'ana', { err: 'db' }),
    ];
    expect(rowsOf(...rows)).toEqual(['failed | ana | The restore of node-1 failed: “db”']);
  });

  it('is never routine', () => {
    const rows = rowsOf(
      ...ciJob(0, 'job'),
      ran([30, 31], 'Executing command', 'job', 'ci', { err: 'Command not found' }),
      ran([40, 41], 'Pruning things', null, null, { err: 'busy' }),
    );
    expect(rows.filter((row) => !row.startsWith('routine'))).toEqual([
      'failed | ci | A command in job failed: “Command not found”',
      'failed |  | “Pruning things” failed: “busy”',
    ]);
  });
});

describe('separate actions stay separate', () => {
  it('a crash just after a start', () => {
    expect(
      rowsOf(
        sent(1, 'instance-started', 'db', 'ana'),
        ran([0, 1], 'Starting instance', 'db', 'ana'),
        sent(2, 'instance-shutdown', 'db'),
      ),
    ).toEqual(['start-stop | ana | Started db', 'start-stop |  | db shut down']);
  });

  it("another user's stop just before a deletion", () => {
    expect(
      rowsOf(sent(0, 'instance-stopped', 'db', 'ana'), sent(3, 'instance-deleted', 'db', 'ben')),
    ).toHaveLength(2);
  });

  it('a deletion just after a move', () => {
    expect(
      rowsOf(sent(0, 'instance-migrated', 'db', 'ana'), sent(20, 'instance-deleted', 'db', 'ana')).at(-1),
    ).toContain('data-removed');
  });

  it('a pause that was requested just before a snapshot', () => {
    const pause = [sent(1, 'instance-paused', 'db', 'ana'), ran([0, 1], 'Freezing instance', 'db', 'ana')];
    expect(rowsOf(...pause, sent(3, 'instance-snapshot-created', 'db/snapshots/a', 'ana'))).toEqual([
      'start-stop | ana | Paused db',
      'other | ana | Created the snapshot db/a',
    ]);
  });

  it('an edit and the one that takes it back', () => {
    expect(
      rowsOf(edit(0, 'db', 'ana', 'limits.cpu', '1', '2'), edit(9, 'db', 'ana', 'limits.cpu', '2', '1')),
    ).toEqual(['edit | ana | Changed db: limits.cpu 1 → 2', 'edit | ana | Changed db: limits.cpu 2 → 1']);
  });
});

it('names nobody if the operations of two users fit an event', () => {
  const operations = ['ana', 'ben'].map((by) => ran([0, 1], 'Updating instance', 'db', by));
  expect(rowsOf(sent(1, 'instance-updated', 'db'), ...operations)).toEqual(['edit |  | db was changed']);
});

it("shows what it does not know in the server's words", () => {
  expect(
    rowsOf(
      sent(0, 'gizmo-turned', '/gizmos/wheel', 'ana'),
      sent(1, 'gizmo-spin', '/gizmos/top'),
      ran([2, 3], 'Polishing gizmo', '/gizmos/wheel', 'ben'),
    ),
  ).toEqual([
    'other | ana | Turned the gizmo wheel',
    'other |  | Gizmo-spin the gizmo top',
    'other | ben | “Polishing gizmo” for the gizmo wheel finished',
  ]);
});

it('shares a row among the equal actions of one person', () => {
  const playbook = Array.from({ length: 14 }, (_, index) =>
    edit(index * 20, `web-${index}`, 'ansible', 'limits.cpu', '2', '4'),
  );
  expect(rowsOf(...playbook, edit(30, 'db', 'ana', 'limits.cpu', '2', '4'))).toEqual([
    'edit | ansible | Changed web-0, web-1 and 12 other instances: limits.cpu 2 → 4',
    'edit | ana | Changed db: limits.cpu 2 → 4',
  ]);
});

describe('transfers, as LXD 6.10 reports them', () => {
  const transfer = (period: [number, number], what: string, subject: string) =>
    ran(period, `Migrating ${what}`, subject, 'ana', { class: 'websocket' });
  const move = () => [
    transfer([0.1, 1], 'instance', 'db'),
    sent(1, 'instance-migrated', 'db', null, { movedTo: 'node-2' }),
    ran([0.2, 1.01], 'Creating instance', 'db', 'member', { location: 'node-2' }),
  ];
  const volume = (seconds: number, action: string, description: string) => [
    sent(seconds, `storage-volume-${action}`, `${VOLUME}/default_data`, 'ana'),
    ran([seconds - 0.2, seconds], `${description} storage volume`, `${VOLUME}/data`, 'ana'),
  ];

  it.each<[string, Row[], string[]]>([
    ['a move', move(), ['start-stop | ana | Moved db from node-1 to node-2']],
    [
      'a stop before a move',
      [sent(-3, 'instance-stopped', 'db', 'ana'), ran([-4, -3], 'Stopping instance', 'db', 'ana'), ...move()],
      ['start-stop | ana | Stopped db', 'start-stop | ana | Moved db from node-1 to node-2'],
    ],
    [
      "somebody else's start after a move",
      [...move(), sent(9, 'instance-started', 'db', 'ben')],
      ['start-stop | ana | Moved db from node-1 to node-2', 'start-stop | ben | Started db'],
    ],
    [
      'a copy to another member',
      [
        sent(0.2, 'instance-created', 'copy', 'ana'),
        transfer([0, 1], 'instance', 'db'),
        ran([0.1, 1], 'Creating instance', 'copy', 'ana'),
        sent(9, 'instance-started', 'db', 'ana'),
      ],
      ['other | ana | Created copy', 'start-stop | ana | Started db'],
    ],
    [
      'a copy of a running instance',
      [
        sent(0.2, 'instance-created', 'copy', 'ana'),
        sent(0.5, 'instance-paused', 'db', 'ana'),
        sent(0.9, 'instance-resumed', 'db', 'ana'),
        ran([0, 1], 'Copying instance', 'copy', 'ana'),
      ],
      ['other | ana | Created copy'],
    ],
    [
      'a transfer to another server',
      [transfer([0, 1], 'instance', 'db')],
      ['start-stop | ana | “Migrating instance” for db finished'],
    ],
    [
      'the refresh and deletion of an old copy',
      [
        sent(0.2, 'instance-updated', 'copy', 'ana'),
        ran([0, 1], 'Copying instance', 'copy', 'ana'),
        sent(5, 'instance-deleted', 'copy', 'ana'),
      ],
      ['other | ana | Refreshed copy', 'data-removed | ana | Deleted copy'],
    ],
    [
      'the move of a volume',
      [
        ...volume(1, 'created', 'Creating'),
        transfer([0.7, 1.03], 'storage volume', `${VOLUME}/data`),
        ...volume(1.4, 'deleted', 'Deleting'),
      ],
      ['other | ana | Moved the volume data in pool local'],
    ],
  ])('%s', (_title, rows, expected) => {
    expect(rowsOf(...rows)).toEqual(expected);
  });
});

describe('actions in quick succession, as Incus 7 reports them', () => {
  it('keeps each move', () => {
    const moves = [1, 2, 1].flatMap((from, index) => {
      const [at, location, movedTo] = [2.2 * index, `node-${from}`, `node-${3 - from}`];
      return [
        ran([at + 0.1, at + 0.1], 'Migrating instance', 'db', null, { class: 'websocket', location }),
        ran([at + 0.2, at + 0.5], 'Creating instance', 'db', null, { location: movedTo }),
        sent(at + 0.7, 'instance-migrated', 'db', 'ben', { location, movedTo }),
        ran([at, at + 0.71], 'Migrating instance', 'db', null, { location }),
      ];
    });
    expect(rowsOf(...moves)).toEqual([
      'start-stop | ben | Moved db from node-1 to node-2 (2 times)',
      'start-stop | ben | Moved db from node-2 to node-1',
    ]);
  });

  it('dates each restore by its own event, although only the first has an operation', () => {
    const occurrences = [
      ran([0, 0.5], 'Restoring cluster member', null, null),
      ...[1, 7].map((seconds) => sent(seconds, 'cluster-member-restored', MEMBER, 'ana')),
    ];
    const changes = [changed(7.2, { kind: 'maintenance', after: 'restore finished' })];
    expect(buildEntries({ occurrences, changes }).map(({ entry }) => entry.atMs)).toEqual(
      [1, 7].map(atSecond),
    );
  });
});

it('lists the stop of a forced deletion that the server refuses', () => {
  expect(
    rowsOf(
      sent(0.9, 'instance-stopped', 'db', 'ben'),
      ran([0, 1], 'Deleting instance', 'db', 'ben', { err: 'protected' }),
    ),
  ).toEqual(['start-stop | ben | Stopped db', 'failed | ben | The deletion of db failed: “protected”']);
});

describe('routine work', () => {
  const kindsOf = (...rows: Row[]) => [...new Set(rowsOf(...rows).map((row) => row.split(' ')[0]))];

  it('includes a job whose creation was missed, but not an older instance', () => {
    const deleted = (ageS: number) =>
      sent(0, 'instance-deleted', 'job', 'ci', { createdAtMs: atSecond(-ageS) });
    expect([kindsOf(deleted(600)), kindsOf(deleted(7200))]).toEqual([['routine'], ['data-removed']]);
  });

  it('includes jobs, scheduled snapshots with their freezes, and housekeeping', () => {
    const snapshot = [
      sent(0, 'instance-snapshot-created', 'db/snapshots/a'),
      sent(1, 'instance-paused', 'db'),
      sent(90, 'instance-resumed', 'db'),
    ];
    expect(
      kindsOf(
        ...ciJob(0, 'job'),
        ...snapshot,
        sent(5, 'instance-snapshot-deleted', 'db/snapshots/b'),
        ran([0, 1], 'Updating images', null),
      ),
    ).toEqual(['routine']);
  });

  it.each<[string, Row[]]>([
    [
      'a new instance that somebody else deletes',
      [sent(0, 'instance-created', 'db', 'ana'), sent(60, 'instance-deleted', 'db', 'ben')],
    ],
    [
      'an old instance that has taken the name of a new one',
      [
        sent(0, 'instance-created', 'db', 'ana'),
        sent(2, 'instance-renamed', 'db', 'ana', { previousName: 'old' }),
        sent(3, 'instance-deleted', 'db', 'ana'),
      ],
    ],
    [
      'an instance that lasted more than an hour',
      [sent(0, 'instance-created', 'db', 'ana'), sent(3700, 'instance-deleted', 'db', 'ana')],
    ],
    [
      'a snapshot that a request deleted',
      [
        sent(1, 'instance-snapshot-deleted', 'db/snapshots/a'),
        ran([0, 1], 'Deleting snapshot', 'db/snapshots/a'),
      ],
    ],
  ])('excludes %s', (_title, rows) => {
    expect(kindsOf(...rows)).toContain('data-removed');
  });
});

it.each([
  ['5.21.2', 'upgraded from LXD 5.21.1 to 5.21.2'],
  ['6.0.4', 'migrated from LXD 5.21.1 to Incus 6.0.4'],
])('calls the step to %s "%s"', (after, words) => {
  expect(rowsOf(changed(0, { kind: 'version', before: '5.21.1', after }))).toEqual([
    `host |  | node-1 was ${words}`,
  ]);
});

it.each<[string, string | undefined, string | undefined, boolean]>([
  ['snapshots.schedule', '@daily', undefined, true],
  ['snapshots.schedule', '@daily', '@never', true],
  ['snapshots.schedule', '@daily', '@hourly', false],
  ['boot.autostart', 'true', 'false', true],
  ['boot.autostart', undefined, 'false', true],
  ['boot.autostart', 'false', undefined, false],
  ['security.protection.delete', '1', undefined, true],
  ['security.protection.delete', undefined, 'true', false],
  ['security.privileged', undefined, 'true', true],
  ['security.privileged', 'true', 'false', false],
])('%s from %s to %s lowers protection: %s', (key, before, after, expected) => {
  expect(lowersProtection({ key, kind: 'changed', ...(before && { before }), ...(after && { after }) })).toBe(
    expected,
  );
});
