/** Previews the actions that do not affect instances. */

import { productName } from '#core/domain/members/member-status.ts';
import { nameList } from '#core/domain/problems/phrases.ts';
import type { Action } from '#core/wire/action.ts';
import { type Context, type Findings, findMember, noSuchMember, plain, warning } from './findings.ts';

type SettingsAction = Exclude<
  Action,
  { kind: 'evacuate' | 'restore' | 'move-back' | 'remove-member' | 'change-instances' | 'move-instances' }
>;

const allowed = (text: string): Findings => ({ effects: [plain(text)] });

export function previewSettings(action: SettingsAction, context: Context): Findings {
  const { snapshot, server } = context;
  const exists = (name: string): boolean => findMember(context, name) !== undefined;
  const unknown = 'members' in action ? (action.members ?? []).filter((name) => !exists(name)) : [];
  if (unknown.length > 0) return noSuchMember(nameList(unknown));

  switch (action.kind) {
    case 'add-member':
      if (exists(action.member)) return { refusal: `Member ${action.member} already exists.` };
      return {
        effects: [
          plain(`Creates a single-use token for a server to join as ${action.member}.`),
          warning('join-token', 'Anyone who has the token can join the cluster.'),
        ],
      };
    case 'edit-member':
      if (!exists(action.member)) return noSuchMember(action.member);
      if (action.groups?.length === 0)
        return { refusal: `${action.member} must be in at least one group, such as default.` };
      return allowed(`Updates the settings of ${action.member}.`);
    case 'rename-member':
      if (!exists(action.member)) return noSuchMember(action.member);
      if (exists(action.to)) return { refusal: `Member ${action.to} already exists.` };
      return {
        effects: [
          warning(
            'rename',
            `Renames ${action.member} to ${action.to}. Update scripts and monitoring that use the old name.`,
          ),
        ],
      };
    case 'create-group':
      return snapshot.groups.some(({ name }) => name === action.group)
        ? { refusal: `Group ${action.group} already exists.` }
        : allowed(`Creates the group ${action.group}.`);
    case 'edit-group': {
      const orphans = snapshot.members.flatMap(({ server_name, groups }) =>
        groups.length === 1 && groups[0] === action.group && action.members?.includes(server_name) === false
          ? server_name
          : [],
      );
      return orphans.length > 0
        ? { refusal: `${nameList(orphans)} would be in no group.` }
        : allowed(`Updates the group ${action.group}.`);
    }
    case 'remove-group': {
      if (action.group === 'default') return { refusal: 'The default group cannot be removed.' };
      // Derive the group's members from the member list, which is more recent than the group list.
      const members = snapshot.members.flatMap(({ server_name, groups }) =>
        groups.includes(action.group) ? server_name : [],
      );
      return members.length > 0
        ? { refusal: `Group ${action.group} still contains ${nameList(members)}. Remove its members first.` }
        : allowed(`Removes the group ${action.group}.`);
    }
    case 'cancel-operation':
      return snapshot.operations.find(({ id }) => id === action.operation)?.may_cancel === false
        ? { refusal: `${productName(server)} cannot cancel this operation.` }
        : { effects: [warning('cancel', 'Work that is already done is not rolled back.')] };
    case 'acknowledge-warning':
      return allowed('The warning stays listed and no longer counts as new.');
    case 'delete-warning':
      return allowed('Deletes the warning. It reappears if the problem occurs again.');
  }
}
