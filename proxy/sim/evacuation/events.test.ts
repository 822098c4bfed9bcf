import { expect, it } from 'vitest';
import type { Requestor } from '../operations.ts';
import { TestCluster } from '../testing/evacuation.ts';
import type { VersionName } from '../versions.ts';

const formOf = (requestor: Requestor | undefined): string =>
  requestor === undefined ? 'missing' : requestor.protocol || 'empty';

/** The lifecycle events of an evacuation and a restore, as `ACTION SUBJECT LOCATION REQUESTOR`. */
function eventsOn(version: VersionName): string[] {
  const cluster = new TestCluster(version, { moved: {}, stays: { config: { 'cluster.evacuate': 'stop' } } });
  const lines: string[] = [];
  cluster.scene.events.subscribe(({ metadata, location }) => {
    if (!('action' in metadata)) return;
    const subject = metadata.source
      .split('/')
      .at(-1)
      ?.replace(/[\da-f-]{36}$/, 'UUID');
    lines.push(`${metadata.action} ${subject} ${location} ${formOf(metadata.requestor)}`);
  });
  cluster.run('evacuate');
  cluster.run('restore');
  return lines;
}

it('LXD 6 sends the events and requestors of a real 6.9', () => {
  expect(eventsOn('lxd-6')).toEqual([
    'instance-shutdown moved node-2 empty',
    'instance-migrated moved node-2 empty',
    'instance-started moved node-1 cluster',
    'instance-shutdown stays node-2 empty',
    'cluster-member-evacuated node-2 node-2 unix',
    'instance-started stays node-2 unix',
    'instance-shutdown moved node-1 unix',
    'instance-migrated moved node-1 empty',
    'instance-started moved node-2 unix',
    'cluster-member-restored node-2 node-2 unix',
  ]);
});

it('LXD 5.21 sends the events and requestors of a real 5.21.7', () => {
  expect(eventsOn('lxd-5.21')).toEqual([
    'instance-shutdown moved node-2 missing',
    'instance-migrated moved node-2 empty',
    'instance-started moved node-1 cluster',
    'instance-shutdown stays node-2 missing',
    'cluster-member-evacuated node-2 node-2 unix',
    'instance-started stays node-2 missing',
    'instance-shutdown moved node-1 cluster',
    'instance-migrated moved node-1 empty',
    'instance-started moved node-2 missing',
    'cluster-member-restored node-2 node-2 unix',
  ]);
});

it('LXD 5.0 reports a move as a creation, a deletion and a rename', () => {
  expect(eventsOn('lxd-5.0')).toEqual([
    'instance-shutdown moved node-2 missing',
    'instance-created lxd-move-of-UUID node-1 missing',
    'instance-deleted moved node-2 missing',
    'instance-renamed moved node-1 missing',
    'instance-started moved node-1 cluster',
    'instance-shutdown stays node-2 missing',
    'instance-started stays node-2 missing',
    'instance-shutdown moved node-1 cluster',
    'instance-created lxd-move-of-UUID node-2 missing',
    'instance-deleted moved node-1 missing',
    'instance-renamed moved node-2 missing',
    'instance-started moved node-2 missing',
  ]);
});
