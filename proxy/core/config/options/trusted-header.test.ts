import { describe, expect, it } from 'vitest';
import { parse, problemsOf } from '../testing/settings.ts';

const header = (...lines: string[]): string => `access:\n  header:\n    ${lines.join('\n    ')}\n`;
const GOOD = ['name: X-Forwarded-User', 'from: [127.0.0.1]', 'everyone: true'];
const headerOf = (yaml: string) => {
  const result = parse(yaml);
  if (!result.ok) throw new Error(problemsOf(result).join('\n'));
  return result.config.access?.header;
};

describe('access.header', () => {
  it('reads the header names, trusted sources and role mapping', () => {
    expect(headerOf(header(...GOOD))).toEqual({
      name: 'x-forwarded-user',
      groups: null,
      from: ['127.0.0.1'],
      everyone: true,
      operators: [],
      operatorGroups: [],
      viewers: [],
      viewerGroups: [],
    });
    const all = header(
      'name: Remote-User',
      'groups: Remote-Groups',
      'from: [10.0.0.0/8, "::1", "fd00:1::/64"]',
      'operators: [ana, "ju\\u0308rgen"]',
      'operatorGroups: [admins]',
      'viewers: [ben]',
      'viewerGroups: [staff, All Employees]',
      'everyone: false',
    );
    expect(headerOf(all)).toEqual({
      name: 'remote-user',
      groups: 'remote-groups',
      from: ['10.0.0.0/8', '::1', 'fd00:1::/64'],
      everyone: false,
      operators: ['ana', 'jürgen'],
      operatorGroups: ['admins'],
      viewers: ['ben'],
      viewerGroups: ['staff', 'All Employees'],
    });
  });

  it('allows listening on a non-loopback address', () => {
    expect(problemsOf(parse(`listen: 0.0.0.0:80\n${header(...GOOD)}`))).toEqual([]);
  });

  const from = (net: string) => header('name: X-User', `from: ["${net}"]`, 'everyone: true');
  it.each<[string, string[]]>([
    [
      header('name: X-User', 'everyone: true'),
      ['2: access.header.from: is missing; add a list (lines that start with "- ")'],
    ],
    [
      header('name: X-User', 'from: []', 'everyone: true'),
      ['4: access.header.from: is an empty list; list the address of the reverse proxy, such as 127.0.0.1'],
    ],
    [from('0.0.0.0/0'), [expect.stringContaining('"0.0.0.0/0" matches every address')]],
    [from('::/0'), [expect.stringContaining('"::/0" matches every address')]],
    [from('0.0.0.0/1'), [expect.stringContaining('"0.0.0.0/1" matches too many addresses')]],
    [from('2000::/3'), [expect.stringContaining('"2000::/3" matches too many addresses')]],
    [from('::ffff:0:0/96'), [expect.stringContaining('"::ffff:0:0/96" matches too many addresses')]],
    [from('::/64'), [expect.stringContaining('"::/64" matches too many addresses')]],
    [
      from('proxy.example.org'),
      [expect.stringContaining('"proxy.example.org" is not an IP address or CIDR range')],
    ],
    [
      header('name: X-User', 'from: [127.0.0.1]'),
      [
        '2: access.header: assigns no roles; list operators, viewers, operatorGroups or viewerGroups, or set everyone: true',
      ],
    ],
    [
      header('name: X-User', 'from: [127.0.0.1]', 'everyone: false'),
      [expect.stringContaining('assigns no roles')],
    ],
    [
      header('name: X-User', 'from: [127.0.0.1]', 'everyone: yes'),
      [
        expect.stringContaining('assigns no roles'),
        expect.stringContaining('"yes" is neither true nor false'),
      ],
    ],
    [
      header('name: X-User', 'from: [127.0.0.1]', 'viewerGroups: [staff]'),
      [
        '5: access.header.viewerGroups: has no effect without the "groups" option; set "groups" to the header that lists the groups',
      ],
    ],
    [
      header('name: X-User', 'groups: x-user', 'from: [127.0.0.1]', 'everyone: true'),
      [expect.stringContaining('is the same header as the "name" option')],
    ],
    [
      header('name: "X User"', ...GOOD.slice(1)),
      [expect.stringContaining('"X User" is not a valid header name')],
    ],
    [header('name: "X-User:"', ...GOOD.slice(1)), [expect.stringContaining('is not a valid header name')]],
    [header('name: Host', ...GOOD.slice(1)), [expect.stringContaining('"Host" is a reserved header')]],
    [header('name: X-Forwarded-For', ...GOOD.slice(1)), [expect.stringContaining('is a reserved header')]],
    [header('name: Cookie', ...GOOD.slice(1)), [expect.stringContaining('is a reserved header')]],
    [header(...GOOD, 'operators: []'), [expect.stringContaining('list a name, or remove the line')]],
    [
      header(...GOOD, 'operators: ["ana, ben"]'),
      [expect.stringContaining(`"ana, ben" is not a valid user name`)],
    ],
    [
      header(...GOOD, 'groups: X-G', 'operatorGroups: ["a,b"]'),
      [expect.stringContaining('contains a comma')],
    ],
    [header(...GOOD, 'operator: [ana]'), [expect.stringContaining('did you mean operators?')]],
  ])('rejects %s', (yaml, problems) => {
    const said = problems.map((problem) =>
      typeof problem === 'string' ? `rollcall.yaml:${problem}` : problem,
    );
    expect(problemsOf(parse(yaml)).toSorted()).toEqual(said);
  });
});
