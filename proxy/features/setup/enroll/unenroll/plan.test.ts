import { expect, it } from 'vitest';
import { GROUP_DESCRIPTION, PENDING_IDENTITY } from '../admin/trust-store.ts';
import { ROUTE } from '../scriptlet-installer.ts';
import { scriptletSource } from '../scriptlet-source.ts';
import { planConfig } from './config-plan.ts';
import type { TrustInventory } from './inventory.ts';
import { type ServerPlan, planServer } from './server-plan.ts';

const [OWN, OTHER] = ['a'.repeat(64), 'b'.repeat(64)] as const;
const other = (name: string, restricted: boolean): TrustInventory['certificates'] => [
  { name, fingerprint: OTHER, type: 'client', restricted, projects: [], certificate: '' },
];
const sourceFor = (fingerprint: string): string =>
  scriptletSource({ fingerprint, trustStore: [], hasRouting: false });

function plan(inventory: Partial<TrustInventory>, source = ''): ServerPlan {
  const empty = {
    certificates: [],
    identities: [],
    tokens: [],
    groups: [],
    scriptlet: { source, hasRouting: false, routes: [] },
  };
  return planServer({ ...empty, ...inventory }, new Set([OWN]));
}

it.each([
  ['was edited', `${sourceFor(OWN)}\n# edited`, []],
  ['belongs to another Rollcall', sourceFor(OTHER), other('rollcall', true)],
  ['limits the certificate of another Rollcall', sourceFor(OWN), other('rollcall-actions-2', false)],
])('keeps a scriptlet that %s', (_, source, certificates) => {
  expect(plan({ certificates }, source)).toMatchObject({ removals: [], followUp: [] });
});

it('leaves unsetting the scriptlet to the user, because it can deadlock Incus', () => {
  const { removals, followUp } = plan({}, sourceFor(OWN));
  expect(removals).toEqual([]);
  expect(followUp.join(' ')).toMatch(/still active.*Stop Rollcall.*unset authorization\.scriptlet/);
});

it('unsets only the route on a server with routing', () => {
  const { removals, followUp } = plan({
    scriptlet: { source: sourceFor(OWN), hasRouting: true, routes: [ROUTE] },
  });
  expect(removals.map(({ request }) => request)).toEqual([
    { method: 'PATCH', path: '/1.0', body: { config: { [ROUTE]: '' } } },
  ]);
  expect(followUp).toEqual([]);
});

it('names the clients whose access changes without the scriptlet', () => {
  expect(plan({ certificates: other('laptop', false) }, sourceFor(OWN)).followUp.join(' ')).toContain(
    '(laptop will get',
  );
});

it.each([
  [{}, ['group viewers']],
  [{ description: '' }, []],
  [{ identities: { tls: [OWN], oidc: ['ana'] } }, []],
  [{ identity_provider_groups: ['staff'] }, []],
  [{ permissions: [] }, []],
])('removes only its own identities and unused group, given %j', (change, expected) => {
  const identities = [
    { name: 'renamed', id: OWN, type: 'Client certificate' },
    { name: 'rollcall', id: OTHER, type: 'Client certificate' },
    { name: 'rollcall-2', id: '1', type: PENDING_IDENTITY },
    { name: 'ana', id: '2', type: PENDING_IDENTITY },
  ];
  const group = {
    name: 'viewers',
    description: GROUP_DESCRIPTION,
    permissions: [{ entity_type: 'server', entitlement: 'viewer' }],
    identities: { tls: [OWN, '1'] },
    identity_provider_groups: [],
  };
  const { removals } = plan({ identities, groups: [{ ...group, ...change }] });
  expect(removals.map(({ label }) => label)).toEqual([
    'identity renamed (aaaaaaaaaaaa)',
    'pending token rollcall-2',
    ...expected,
  ]);
});

const CONFIG =
  'clusters:\n  - name: prod\n  - name: lab\naccess:\n  accounts:\n    - {name: ana, clusters: prod}\n';

it('removes an account that is limited to the cluster instead of widening it', () => {
  expect(planConfig(`${CONFIG}    - {name: ben, clusters: [prod, lab]}\n`, 'prod')).toMatchObject({
    value: { text: 'clusters:\n  - name: lab\naccess:\n  accounts:\n    - {name: ben, clusters: ["lab"]}\n' },
  });
});

it('does not disable login by removing the last account', () => {
  expect(planConfig(CONFIG, 'prod')).toEqual({ ok: false, error: expect.stringContaining('user add') });
});

it('removes the alerts section with its last channel', () => {
  const text =
    'clusters:\n  - name: prod\nalerts:\n  channels:\n    - {type: slack, clusters: [prod]}\ndata: x\n';
  expect(planConfig(text, 'prod')).toMatchObject({ value: { text: 'data: x\n' } });
});

it('keeps the other alert settings when it removes the last channel', () => {
  const rest = 'clusters:\n  - name: lab\nalerts:\n  after: 1m\n';
  const text = `${rest.replace('  - ', '  - name: prod\n  - ')}  channels:\n    - {type: slack, clusters: [prod]}\n`;
  expect(planConfig(text, 'prod')).toMatchObject({ value: { text: rest } });
});
