import { expect, it } from 'vitest';
import { NOW_MS, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { startEditRecording } from '../testing/edit-recording.ts';
import { createClusterViews } from './cluster-views.ts';

function start() {
  const recording = startEditRecording({ db: {} });
  recording.wait(NOW_MS - recording.now());
  const [views, snapshot] = [createClusterViews(), snapshotOf({})];
  views.add(snapshot);
  const sent: string[] = [];
  views.listen((_key, _view, _delta, isContiguous) => sent.push(isContiguous ? 'delta' : 'view'));
  return { ...recording, sent, publish: () => views.publish(snapshot, recording.records.splice(0)) };
}
const EDITED = { db: { own: { 'limits.memory': '1GiB' } } };
const JOINED = [{ requestor: { username: 'ben' }, edit: { differences: [{ key: 'limits.memory' }] } }];

it('streams an edit as one event if its reading arrives in time, and records both', () => {
  const { edit, read, publish, sent } = start();
  edit('db', 'ben');
  read(EDITED);
  const { view, delta } = publish();
  expect(view.events).toMatchObject(JOINED);
  expect(delta.events).toHaveLength(2);
  expect(sent).toEqual(['delta']);
});

it.each(['event', 'reading'])('sends the whole view again if the %s was published alone', (first) => {
  const { edit, read, publish, sent } = start();
  const steps = [() => edit('db', 'ben'), () => read(EDITED)];
  const views = (first === 'event' ? steps : steps.toReversed()).map((step) => {
    step();
    return publish().view;
  });
  expect(views[0]?.events).toHaveLength(1);
  expect(views[1]?.events).toMatchObject(JOINED);
  expect(sent).toEqual(['delta', 'delta', 'view']);
});
