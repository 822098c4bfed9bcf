import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { PlanTotals } from './PlanTotals.tsx';

const member = (name: string, refusal: string | null) => ({
  name,
  isLeader: false,
  gates: [],
  evacuation: {
    fixed: [],
    refusal,
    effects: [],
    instances: [],
    risks: {},
    current: null,
    toType: null,
    observedAtMs: 0,
  },
});

it('names only the members whose instances are missing from the totals', () => {
  const members = [member('ash', null), member('birch', 'Another operation is running.')];
  const text = renderToStaticMarkup(<PlanTotals members={members} />).replaceAll(/<[^>]*>/g, '');
  expect(text).toContain('no complete prediction for the instances on birch,');
  expect(text).not.toContain('ash');
});

it('names a blocked member that lists only the instance that blocks it', () => {
  const { evacuation, ...birch } = member('birch', 'This evacuation would crash the daemon.');
  const files = {
    project: 'default',
    name: 'files',
    status: 'Running',
    location: 'birch',
    outcome: 'fails' as const,
    reason: '',
    target: null,
    eligible: [],
  };
  const members = [{ ...birch, evacuation: { ...evacuation, instances: [files] } }];
  expect(renderToStaticMarkup(<PlanTotals members={members} />)).toContain('birch');
});
