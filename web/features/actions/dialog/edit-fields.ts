import { isStandby, isVoter } from '~domain/database/roles.ts';
import type { CurrentSettings } from '~wire/action.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Field } from '../offers/offer.ts';
import { formatConfig } from './config-lines.ts';

/** The selected names are always among the options, even if the snapshot does not list them yet. */
const namesField = (
  name: string,
  label: string,
  initial: readonly string[],
  options: readonly string[],
): Field => ({
  type: 'names',
  name,
  label,
  initial,
  options: [...new Set([...options, ...initial])],
});

/** One field for each setting that the member or group has. */
export function editFields(current: CurrentSettings, snapshot: ClusterSnapshot): Field[] {
  const { description, failure_domain, groups, roles, assignableRoles = [], config, members } = current;
  const fields: Field[] = [{ type: 'text', name: 'description', label: 'Description', initial: description }];
  if (failure_domain !== undefined)
    fields.push({ type: 'text', name: 'failure_domain', label: 'Failure domain', initial: failure_domain });
  if (groups !== undefined)
    fields.push(
      namesField(
        'groups',
        'Groups',
        groups,
        snapshot.groups.map(({ name }) => name),
      ),
    );
  if (roles !== undefined) {
    // The cluster assigns database roles itself.
    const assigned = roles.filter((role) => !isVoter([role]) && !isStandby([role]));
    fields.push(namesField('roles', 'Roles', assigned, assignableRoles));
  }
  if (members !== undefined)
    fields.push(
      namesField(
        'members',
        'Members',
        members,
        snapshot.members.map(({ server_name }) => server_name),
      ),
    );
  // Incus cluster groups also have a config, but the `edit-group` action cannot change it.
  if (config !== undefined && members === undefined)
    fields.push({
      type: 'config',
      name: 'config',
      label: 'Configuration (one key=value per line)',
      initial: formatConfig(config),
    });
  return fields;
}
