/** Commands of LXD's and Incus' own clients, to be pasted into a POSIX shell whatever the names in them are. */
import type { Action } from '~wire/action.ts';

/** Which client: `lxc`, unless the cluster is one of Incus. */
type Product = 'lxd' | 'incus' | null;

/** A terminal acts upon control characters before the shell sees them, and half a character cannot be typed. */
const UNTYPABLE = /[\p{Cc}\u2028\u2029]/u;
/** What a shell takes as it is. */
const PLAIN = /^[\w@%+=:,./-]+$/;
const SINGLE_QUOTE = String.raw`'\''`;

/** A word as a POSIX shell takes it: `node-3`, `'it'\''s'`. Null: no terminal would let it through as it is. */
export function shellWord(text: string): string | null {
  if (UNTYPABLE.test(text) || !text.isWellFormed()) return null;
  return PLAIN.test(text) ? text : `'${text.replaceAll("'", SINGLE_QUOTE)}'`;
}

/** Words in a row; null where one of them cannot be typed. */
function joinWords(words: readonly string[]): string | null {
  const typed = words.map(shellWord);
  return typed.includes(null) ? null : typed.join(' ');
}

/** What stands before a colon would be taken for a remote, so a name with one is led by the remote that is meant. */
function named(client: string, before: readonly string[], name: string): string | null {
  if (!name.includes(':'))
    return joinWords([client, ...before, ...(name.startsWith('-') ? ['--'] : []), name]);
  const [command, word] = [joinWords([client, ...before]), shellWord(name)];
  return command === null || word === null ? null : `${command} "$(${client} remote get-default)":${word}`;
}

/**
 * A filter of the list of instances for a member. The value is a regular expression there, in which commas and spaces
 * would begin another one: they are asked for as any character.
 * Seen on LXD 5.0.2 and Incus 6.0.4.
 */
const locationFilter = (member: string): string =>
  `location=${member.replaceAll(/[[\](){}+*?^$|\\]/g, String.raw`\$&`).replaceAll(/[\s,]/g, '.')}`;

/** From LXD 5.21 on its client can list the operations of all projects. `version`: null where it is not known. */
function isSince521(version: string | null): boolean {
  const [major = 0, minor = 0] = (version ?? '').split('.').map(Number);
  return major > 5 || (major === 5 && minor >= 21);
}

/** The commands about a cluster, by a client as old as its servers. Each is null where a name in it cannot be typed. */
export function commandsOf(product: Product, serverVersion: string | null = null) {
  const client = product === 'incus' ? 'incus' : 'lxc';
  const unit = product === 'incus' ? 'incus' : 'snap.lxd.daemon';
  const operationsOfAll = product === 'incus' || isSince521(serverVersion) ? ['--all-projects'] : [];
  return {
    /** These are typed on the member's own machine. */
    daemonStatus: () => `systemctl status ${unit}`,
    daemonLog: () => `journalctl -u ${unit} -n 50`,
    daemonRestart: () => `sudo systemctl restart ${unit}`,
    members: () => joinWords([client, 'cluster', 'list']),
    member: (member: string) => named(client, ['cluster', 'show'], member),
    /**
     * These two ask before they begin. The flag that would answer is another one from LXD 6.9 on, where `--force` gives up quorum.
     * `mode`: `auto` is what each instance says itself.
     */
    evacuate: (member: string, mode = 'auto') =>
      named(client, ['cluster', 'evacuate', ...(mode === 'auto' ? [] : [`--action=${mode}`])], member),
    restore: (member: string, moveBack = true) =>
      named(client, ['cluster', 'restore', ...(moveBack ? [] : ['--action=skip'])], member),
    instances: (member: string) => joinWords([client, 'list', locationFilter(member), '--all-projects']),
    operations: () => joinWords([client, 'operation', 'list', ...operationsOfAll]),
    warnings: () => joinWords([client, 'warning', 'list']),
    resources: (member: string) => joinWords([client, 'info', '--resources', '--target', member]),
    pool: (pool: string, member: string) => named(client, ['storage', 'info', '--target', member], pool),
  };
}

/** What the clients call a change of instances. */
const INSTANCE_COMMANDS = {
  start: 'start',
  stop: 'stop',
  restart: 'restart',
  freeze: 'pause',
  unfreeze: 'start',
} as const;

/** The command by which the same is done; undefined: no single one does it; null: a name in it cannot be typed. */
export function commandFor(action: Action, product: Product): string | null | undefined {
  const client = product === 'incus' ? 'incus' : 'lxc';
  const ofCluster = (name: string, ...words: string[]) => named(client, ['cluster', ...words], name);
  switch (action.kind) {
    case 'evacuate':
      // A retry may have to restore the member first.
      return action.retry === true ? undefined : commandsOf(product).evacuate(action.member, action.mode);
    case 'move-back':
      return undefined;
    case 'restore':
      return commandsOf(product).restore(action.member, action.moveBack);
    case 'edit-member':
      return ofCluster(action.member, 'edit');
    case 'rename-member':
      return joinWords([client, 'cluster', 'rename', action.member, action.to]);
    case 'remove-member':
      return ofCluster(action.member, 'remove', ...(action.force ? ['--force'] : []));
    case 'add-member':
      return ofCluster(action.member, 'add');
    case 'create-group':
      return ofCluster(action.group, 'group', 'create');
    case 'edit-group':
      return ofCluster(action.group, 'group', 'edit');
    case 'remove-group':
      return ofCluster(action.group, 'group', 'delete');
    case 'cancel-operation':
      return joinWords([client, 'operation', 'delete', action.operation]);
    case 'acknowledge-warning':
      return joinWords([client, 'warning', 'acknowledge', action.warning]);
    case 'delete-warning':
      return joinWords([client, 'warning', 'delete', action.warning]);
    case 'change-instances': {
      const projects = new Set(action.instances.map(({ project }) => project));
      const [project = ''] = projects;
      if (projects.size !== 1) return undefined;
      // LXD starts what is frozen; Incus has a word for it.
      const command =
        product === 'incus' && action.change === 'unfreeze' ? 'resume' : INSTANCE_COMMANDS[action.change];
      const force = action.force && (command === 'stop' || command === 'restart') ? ['--force'] : [];
      const names = action.instances.map(({ name }) => name);
      return joinWords([client, command, '--project', project, ...force, ...names]);
    }
    case 'move-instances': {
      const [only, ...others] = action.instances;
      if (only === undefined || others.length > 0) return undefined;
      return joinWords([client, 'move', '--project', only.project, '--target', action.to, only.name]);
    }
  }
}
