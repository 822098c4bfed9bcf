import { expect, it } from 'vitest';
import { type SubjectLane, underMembers } from './subject-lanes.ts';

const lane = (kind: 'member' | 'instance', name: string, member: string): SubjectLane => ({
  key: `${kind}/${name}`,
  name,
  subject: { kind, name, member },
  states: [],
  events: [],
});

const MEMBERS = ['a', 'b'].map((name) => lane('member', name, name));
const instancesOn = (member: string, length: number): SubjectLane[] =>
  Array.from({ length }, (_, index) => lane('instance', `${member}${index}`, member));

it.each([
  [2, 2, 'member/a instance/a0 instance/a1 member/b'],
  [37, 0, 'member/a instance/a0 instance/a1 instance/a2'],
  [37, 37, 'member/a member/b on/a instance/a0'],
])('arranges %i and %i instances of two members as %s', (onA, onB, expected) => {
  const lanes = underMembers(MEMBERS, [...instancesOn('a', onA), ...instancesOn('b', onB)]);
  expect(
    lanes
      .slice(0, 4)
      .map(({ key }) => key)
      .join(' '),
  ).toBe(expected);
});
