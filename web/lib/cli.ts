/** Builds `lxc` and `incus` commands that are safe to paste into a POSIX shell, with any resource name. */

import { isAtLeast } from '~domain/is-at-least.ts';
import { startedAfterReturn } from '~domain/placement/started-after-return.ts';
import { clientOf, commandWithName, joinArgs } from '~domain/text/shell.ts';
import type { Action } from '~wire/action.ts';
import type { InstancePlan } from '~wire/instance-plan.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';

/** The server product. If it is null (unknown), commands use the `lxc` client. */
type Product = 'lxd' | 'incus' | null;

/**
 * Builds the argument that filters `lxc list` by member. The value is a regular expression. Commas and spaces
 * would start another filter, so they are replaced with `.`. Verified on LXD 5.0.2 and Incus 6.0.4.
 */
const locationFilter = (member: string): string =>
  `location=${member.replaceAll(/[[\](){}+*?^$|\\]/g, String.raw`\$&`).replaceAll(/[\s,]/g, '.')}`;

/** `lxc operation list` supports `--all-projects` since LXD 5.21. */
const isSince521 = (version: string | null): boolean => isAtLeast(version ?? '', '5.21');

/** Incus keeps the console output of VMs since 6.0.3 and 6.6. No API extension announces it, and LXD does not. */
function hasVmConsoleLog(product: Product, version: string | null): boolean {
  if (product !== 'incus' || version === null) return false;
  return isAtLeast(version, '6.6') || (isAtLeast(version, '6.0.3') && !isAtLeast(version, '6.1'));
}

/**
 * Returns the commands for each systemd service that may run the daemon on a member's host. The API does not
 * reveal how LXD was installed. None of them stops an instance: the snap treats a restart of its service as a
 * host shutdown, so it is reloaded. The other packages stop instances from a separate unit.
 */
export function daemonServices(product: Product) {
  const units: [unit: string, installation: string | null, restartVerb: string][] =
    product === 'incus'
      ? [['incus', null, 'restart']]
      : [
          ['snap.lxd.daemon', 'snap', 'reload'],
          ['lxd', 'distribution package', 'restart'],
        ];
  return units.map(([unit, installation, restartVerb]) => ({
    installation,
    status: `systemctl status ${unit}`,
    log: `sudo journalctl -u ${unit} -n 50`,
    start: `sudo systemctl start ${unit}`,
    restart: `sudo systemctl ${restartVerb} ${unit}`,
  }));
}

/** Always names the project, because the client's current project may be a different one. */
const projectFlag = (project = 'default'): string[] => ['--project', project];

/**
 * Assumes that the client has the same version as the server. Each builder returns null if a name cannot be
 * entered in a terminal.
 */
export function commandsOf(product: Product, serverVersion: string | null = null, isStandalone = false) {
  const client = clientOf(product);
  // A standalone server rejects `--target`, and its instances have no location.
  const target = (member: string): string[] => (isStandalone ? [] : ['--target', member]);
  const allProjectsFlag = product === 'incus' || isSince521(serverVersion) ? ['--all-projects'] : [];
  return {
    members: () => joinArgs([client, 'cluster', 'list']),
    member: (member: string) => commandWithName(client, ['cluster', 'show'], member),
    /**
     * Evacuate and restore prompt for confirmation. `--force` is omitted because since LXD 6.9 it overrides
     * the quorum check instead of skipping the prompt. Mode `auto` follows each instance's own setting.
     */
    evacuate: (member: string, mode = 'auto') =>
      commandWithName(
        client,
        ['cluster', 'evacuate', ...(mode === 'auto' ? [] : [`--action=${mode}`])],
        member,
      ),
    restore: (member: string, moveBack = true) =>
      commandWithName(client, ['cluster', 'restore', ...(moveBack ? [] : ['--action=skip'])], member),
    instances: (member: string) =>
      joinArgs([client, 'list', ...(isStandalone ? [] : [locationFilter(member)]), '--all-projects']),
    operations: () => joinArgs([client, 'operation', 'list', ...allProjectsFlag]),
    warnings: () => joinArgs([client, 'warning', 'list']),
    resources: (member: string) => joinArgs([client, 'info', '--resources', ...target(member)]),
    pool: (pool: string, member: string) =>
      commandWithName(client, ['storage', 'info', ...target(member)], pool),
    poolConfig: (pool: string, member: string) =>
      commandWithName(client, ['storage', 'show', ...target(member)], pool),
    networkConfig: (network: string, member: string, project?: string) =>
      commandWithName(client, ['network', 'show', ...projectFlag(project), ...target(member)], network),
    instanceLog: ({ project, name }: InstanceRef) =>
      commandWithName(client, ['info', '--show-log', ...projectFlag(project)], name),
    hasVmConsoleLog: hasVmConsoleLog(product, serverVersion),
    consoleLog: ({ project, name }: InstanceRef) =>
      commandWithName(client, ['console', '--show-log', ...projectFlag(project)], name),
    forceStop: ({ project, name }: InstanceRef) =>
      commandWithName(client, ['stop', '--force', ...projectFlag(project)], name),
    start: ({ project, name }: InstanceRef) =>
      commandWithName(client, ['start', ...projectFlag(project)], name),
  };
}

const INSTANCE_COMMANDS = {
  start: 'start',
  stop: 'stop',
  restart: 'restart',
  freeze: 'pause',
  unfreeze: 'start',
} as const;

/**
 * The CLI equivalent of an action. Undefined if no single command matches, and null if a name cannot be
 * entered in a terminal.
 */
export function commandFor(
  action: Action,
  product: Product,
  plan: readonly InstancePlan[] = [],
): string | null | undefined {
  const client = clientOf(product);
  const clusterCommand = (name: string, ...args: string[]) =>
    commandWithName(client, ['cluster', ...args], name);
  switch (action.kind) {
    case 'evacuate':
      // A retried evacuation may have to restore the member first, so it has no single equivalent command.
      return action.retry === true ? undefined : commandsOf(product).evacuate(action.member, action.mode);
    case 'move-back':
      return undefined;
    case 'restore': {
      const { restore, start } = commandsOf(product);
      const starts = startedAfterReturn(plan, action.member).map(start);
      const commands = [restore(action.member, action.moveBack), ...starts];
      return commands.includes(null) ? null : commands.join(' && ');
    }
    case 'edit-member':
      return clusterCommand(action.member, 'edit');
    case 'rename-member':
      return joinArgs([client, 'cluster', 'rename', action.member, action.to]);
    case 'remove-member':
      return clusterCommand(action.member, 'remove', ...(action.force ? ['--force'] : []));
    case 'add-member':
      return clusterCommand(action.member, 'add');
    case 'create-group':
      return clusterCommand(action.group, 'group', 'create');
    case 'edit-group':
      return clusterCommand(action.group, 'group', 'edit');
    case 'remove-group':
      return clusterCommand(action.group, 'group', 'delete');
    case 'cancel-operation':
      return joinArgs([client, 'operation', 'delete', action.operation]);
    case 'acknowledge-warning':
      return joinArgs([client, 'warning', 'acknowledge', action.warning]);
    case 'delete-warning':
      return joinArgs([client, 'warning', 'delete', action.warning]);
    case 'change-instances': {
      const projects = new Set(action.instances.map(({ project }) => project));
      const [project = ''] = projects;
      if (projects.size !== 1) return undefined;
      // LXD unfreezes with `start`. Incus has `resume`.
      const command =
        product === 'incus' && action.change === 'unfreeze' ? 'resume' : INSTANCE_COMMANDS[action.change];
      const force = action.force && (command === 'stop' || command === 'restart') ? ['--force'] : [];
      const names = action.instances.map(({ name }) => name);
      return joinArgs([client, command, '--project', project, ...force, ...names]);
    }
    case 'move-instances': {
      const [only, ...others] = action.instances;
      if (only === undefined || others.length > 0) return undefined;
      return joinArgs([client, 'move', '--project', only.project, '--target', action.to, only.name]);
    }
  }
}
