import { expect, it } from 'vitest';
import { assignableRoles } from './current-settings.ts';

it.each([
  ['lxd', '5.21.7', [], ['event-hub', 'ovn-chassis']],
  ['lxd', '6.7', [], ['event-hub', 'ovn-chassis']],
  ['lxd', '6.7', ['clustering_control_plane'], ['control-plane', 'ovn-chassis']],
  ['lxd', '6.10', [], ['control-plane', 'ovn-chassis']],
  ['incus', '6.0.4', [], ['event-hub', 'ovn-chassis']],
  ['incus', '6.0.6', [], ['database-client', 'event-hub', 'ovn-chassis']],
  ['incus', '7.0.2', [], ['database-client', 'event-hub', 'ovn-chassis']],
] as const)(
  'lists the assignable roles of %s %s with extensions %j',
  (product, version, extensions, roles) => {
    expect(assignableRoles({ product, version, apiExtensions: new Set(extensions) })).toEqual(roles);
  },
);
