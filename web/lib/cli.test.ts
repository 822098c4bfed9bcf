import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { shellQuote } from '~domain/text/shell.ts';
import type { Action } from '~wire/action.ts';
import { commandFor, commandsOf, daemonServices } from './cli.ts';

/** Parses quotes and substitutions like a POSIX shell. Throws on any other shell syntax. */
function readAsShell(line: string): string[] {
  const words: string[] = [];
  const pieces =
    /'([^']*)'|\\(.)|("\$\((?:lxc|incus) remote get-default\)")|([^\s'"\\$`;&|<>()*?[\]#~{}!^]+)|( +)|(.)/gsuy;
  let word: string | null = null;
  for (const [, quoted, escaped, remote, plain, gap, active] of line.matchAll(pieces)) {
    if (active !== undefined) throw new Error(`the shell would act upon ${active}`);
    if (gap !== undefined) {
      if (word !== null) words.push(word);
      word = null;
    } else {
      word = (word ?? '') + (quoted ?? escaped ?? plain ?? (remote === undefined ? '' : 'REMOTE'));
    }
  }
  return word === null ? words : [...words, word];
}

const names = fc.oneof(
  fc.string({ unit: 'grapheme', minLength: 1 }),
  fc.string({ unit: fc.constantFrom(...'\'"$`\\!#~*?[](){}<>|&;:, =-%ab'.split('')), minLength: 1 }),
);
const typable = names.filter((name) => shellQuote(name) !== null);

describe('shellQuote', () => {
  it.each([
    ['node-3', 'node-3'],
    ['node3.example.com', 'node3.example.com'],
    ['', "''"],
    ["it's", String.raw`'it'\''s'`],
    ['$(reboot)', "'$(reboot)'"],
    ['a b', "'a b'"],
    ['~', "'~'"],
    ['nœud', "'nœud'"],
  ])('quotes %s as %s', (text, typed) => {
    expect(shellQuote(text)).toBe(typed);
  });

  it.each([
    'a\nb',
    'a\rb',
    'a\u001b[201~b',
    'a\u0003',
    'a\u0000b',
    'a\u007f',
    'a\u009b',
    'a\u2028b',
    'a\ud800',
  ])('returns null for %j', (text) => {
    expect(shellQuote(text)).toBeNull();
  });

  it('round-trips through shell parsing', async () => {
    await fc.assert(
      fc.property(fc.array(typable, { minLength: 1 }), (words) => {
        expect(readAsShell(words.map(shellQuote).join(' '))).toEqual(words);
      }),
    );
  });
});

describe('CLI commands', () => {
  it.each([
    ['lxd', 'lxc'],
    [null, 'lxc'],
    ['incus', 'incus'],
  ] as const)('use the client for %s', (product, client) => {
    const commands = commandsOf(product);
    expect([
      commands.members(),
      commands.member('node-3'),
      commands.evacuate('node-3'),
      commands.restore('node-3'),
      commands.instances('node-3'),
      commands.warnings(),
      commands.resources('node-3'),
      commands.pool('local', 'node-3'),
    ]).toEqual(
      [
        'cluster list',
        'cluster show node-3',
        'cluster evacuate node-3',
        'cluster restore node-3',
        'list location=node-3 --all-projects',
        'warning list',
        'info --resources --target node-3',
        'storage info --target node-3 local',
      ].map((rest) => `${client} ${rest}`),
    );
  });

  it("use the product's systemd service names", () => {
    expect(daemonServices('lxd').map(({ status }) => status)).toEqual([
      'systemctl status snap.lxd.daemon',
      'systemctl status lxd',
    ]);
    expect(daemonServices('incus').map(({ log }) => log)).toEqual(['sudo journalctl -u incus -n 50']);
  });

  it('reload the snap, because a restart shuts down its instances', () => {
    expect(daemonServices('lxd').map(({ restart }) => restart)).toEqual([
      'sudo systemctl reload snap.lxd.daemon',
      'sudo systemctl restart lxd',
    ]);
  });

  it('list the operations of all projects if the client supports it', () => {
    const ofLxd = (version: string | null) => commandsOf('lxd', version).operations();
    expect([null, '5.0.2', '5.20'].map(ofLxd)).toEqual(Array(3).fill('lxc operation list'));
    expect(['5.21', '5.21.3', '6.1'].map(ofLxd)).toEqual(Array(3).fill('lxc operation list --all-projects'));
    expect(commandsOf('incus').operations()).toBe('incus operation list --all-projects');
  });

  it('prevent a name from being parsed as an option or a remote', () => {
    expect(commandsOf('lxd').member('-force')).toBe('lxc cluster show -- -force');
    expect(commandsOf('lxd').member("a:b's")).toBe(
      String.raw`lxc cluster show "$(lxc remote get-default)":'a:b'\''s'`,
    );
    expect(commandsOf('incus').pool('-x', '-y')).toBe('incus storage info --target -y -- -x');
  });

  it('pass any name through the shell unchanged', async () => {
    await fc.assert(
      fc.property(typable, typable, (member, pool) => {
        const commands = commandsOf('lxd');
        const last = (command: string | null): string | undefined =>
          readAsShell(command ?? '')
            .at(-1)
            ?.replace(/^REMOTE:/, '');
        expect(last(commands.member(member))).toBe(member);
        expect(last(commands.resources(member))).toBe(member);
        expect(last(commands.pool(pool, member))).toBe(pool);
        expect(readAsShell(commands.pool(pool, member) ?? '')).toContain(member);
      }),
    );
  });

  it('are null for names with control characters', async () => {
    await fc.assert(
      fc.property(names, fc.constantFrom('\n', '\r', '\u001b', '\u0007'), names, (before, control, after) => {
        const name = before + control + after;
        const commands = commandsOf('lxd');
        expect([commands.member(name), commands.resources(name), commands.pool('local', name)]).toEqual([
          null,
          null,
          null,
        ]);
      }),
    );
  });

  it('filter instances by the full member name', async () => {
    await fc.assert(
      fc.property(typable, (member) => {
        const filter = readAsShell(commandsOf('lxd').instances(member) ?? '')[2] ?? '';
        expect(filter).toMatch(/^location=[^\s,]*$/);
        expect(new RegExp(`^(?:${filter})$`, 's').test(`location=${member}`)).toBe(true);
        expect(new RegExp(`^(?:${filter})$`, 's').test(`location=${member}0`)).toBe(false);
      }),
    );
  });
});

describe('commandFor', () => {
  const web = { project: 'default', name: 'web-1' };
  const both = [web, { project: 'default', name: 'db-1' }];
  it.each<[Action, string | undefined]>([
    [{ kind: 'evacuate', member: 'n', mode: 'auto' }, 'lxc cluster evacuate n'],
    [{ kind: 'evacuate', member: 'n', mode: 'stop' }, 'lxc cluster evacuate --action=stop n'],
    [{ kind: 'restore', member: 'n', moveBack: true }, 'lxc cluster restore n'],
    [{ kind: 'restore', member: 'n', moveBack: false }, 'lxc cluster restore --action=skip n'],
    [{ kind: 'rename-member', member: 'n', to: 'm' }, 'lxc cluster rename n m'],
    [{ kind: 'remove-member', member: 'n', force: true }, 'lxc cluster remove --force n'],
    [
      { kind: 'change-instances', change: 'stop', instances: both, force: true },
      'lxc stop --project default --force web-1 db-1',
    ],
    [
      { kind: 'change-instances', change: 'unfreeze', instances: [web], force: false },
      'lxc start --project default web-1',
    ],
    [
      {
        kind: 'change-instances',
        change: 'start',
        instances: [web, { project: 'shop', name: 'web-1' }],
        force: false,
      },
      undefined,
    ],
    [{ kind: 'move-instances', instances: [web], to: 'm' }, 'lxc move --project default --target m web-1'],
    [{ kind: 'evacuate', member: 'm', mode: 'auto', retry: true }, undefined],
    [{ kind: 'move-back', member: 'm' }, undefined],
  ])('maps %j to %s', (action, command) => {
    expect(commandFor(action, 'lxd')).toBe(command);
  });

  it('starts the instances that a restore returns stopped', () => {
    const row = { ...web, status: 'Stopped', outcome: 'starts', reason: '', target: null } as const;
    const plan = ['m', 'n'].map((location) => ({ ...row, name: `on-${location}`, location, eligible: [] }));
    const command = commandFor({ kind: 'restore', member: 'm', moveBack: true }, 'lxd', plan);
    expect(command).toBe('lxc cluster restore m && lxc start --project default on-n');
  });

  it('uses "resume" to unfreeze on Incus', () => {
    const thaw: Action = { kind: 'change-instances', change: 'unfreeze', instances: [web], force: false };
    expect(commandFor(thaw, 'incus')).toBe('incus resume --project default web-1');
  });
});
