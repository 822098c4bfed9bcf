import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { ActionPreview } from '~wire/action.ts';
import { PlannedDowntime } from './PlannedDowntime.tsx';

it('names the running instances that are interrupted, longest downtime first', () => {
  const instances = [
    ['web', 'Running', 'restarts'],
    ['db', 'Running', 'stops'],
    ['stranded', 'Running', 'unchanged'],
    ['dormant', 'Stopped', 'unchanged'],
    ['vm', 'Running', 'live-migrates'],
  ].map(([name, status, outcome]) => ({
    project: 'shop',
    name,
    status,
    outcome,
    location: 'ash',
    reason: '',
    target: null,
    eligible: [],
  }));
  const evacuation = ActionPreview.parse({
    refusal: null,
    effects: [],
    instances,
    toType: null,
    observedAtMs: 0,
  });
  const html = renderToStaticMarkup(
    <PlannedDowntime members={[{ name: 'ash', isLeader: false, gates: [], evacuation }]} />,
  );
  expect(html.match(/shop[^<]*/g)).toEqual(['shop/db and shop/stranded', 'shop/web']);
});
