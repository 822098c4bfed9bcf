import { describe, expect, it } from 'vitest';
import { assessmentOf } from '#core/domain/briefing/assessment.ts';
import { one, three } from '#core/domain/testing/reasons.ts';
import { MINUTE, NOW_MS, online, snapshotOf } from '#core/domain/testing/snapshots.ts';
import { WarningSchema } from '#core/lxd/read/warnings.ts';
import type { UnavailableResource } from '#core/wire/unavailable.ts';

type Resource = Pick<UnavailableResource, 'kind' | 'name' | 'project'>;

function itemWith(resource: Resource, warning: object) {
  const since = { atMs: NOW_MS - MINUTE, witnessed: true };
  const two = online('node-2', undefined, { unavailable: [{ ...resource, since, instances: null }] });
  const raised = { uuid: 'a', location: 'node-2', status: 'new', last_message: 'It is broken', ...warning };
  const snapshot = snapshotOf({ members: [one, two, three], warnings: [WarningSchema.parse(raised)] });
  return assessmentOf(snapshot).briefing[0];
}

describe.each([
  [
    { kind: 'pool', name: 'data' },
    { type: 'Storage pool unavailable', project: '', entity_url: '/1.0/storage-pools/data' },
  ],
  [
    { kind: 'network', name: 'br0' },
    { type: 'Network unavailable', project: 'default', entity_url: '/1.0/networks/br0' },
  ],
  [
    { kind: 'network', name: 'br0', project: 'shop' },
    { type: 'Network unavailable', project: 'shop', entity_url: '/1.0/networks/br0?project=shop' },
  ],
] as const)('the unavailable resource %o', (resource, warning) => {
  it('has the warning of the server in place of general advice', () => {
    const item = itemWith(resource, warning);
    expect(item?.detail).toContain('"It is broken"');
    expect(item?.evidence.join()).toContain('"It is broken"');
    expect(item?.nextStep?.text).toMatch(/^Fix the cause on node-2/);
  });

  it.each([
    { location: 'node-3' },
    { project: 'other' },
    { entity_url: `${warning.entity_url.split('?')[0]}1` },
    { type: 'Proxy bridge netfilter not enabled' },
    { last_message: '' },
  ])('has general advice if the warning has %o', (differs) => {
    const item = itemWith(resource, { ...warning, ...differs });
    expect(item?.detail).not.toContain('"');
    expect(item?.nextStep?.text).toMatch(/^On node-2, check/);
  });

  it('hides a rejected value', () => {
    const last_message = 'Invalid value for network "br0" option "raw.dnsmasq": Bad line "s3cret"';
    const detail = itemWith(resource, { ...warning, last_message })?.detail;
    expect(detail).toContain('[hidden]');
    expect(detail).not.toContain('s3cret');
  });
});
