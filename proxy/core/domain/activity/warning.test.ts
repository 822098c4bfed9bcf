import { expect, it } from 'vitest';
import { online, warning } from '../testing/snapshots.ts';
import { memberOfWarning } from './warning.ts';

const members = [
  online('node-1', undefined, { url: 'https://10.0.0.1:8443' }),
  online('node-11', undefined, { url: 'https://10.0.0.11:8443' }),
  online('büro 5', undefined, { url: 'https://10.0.0.5:8443' }),
];
const heartbeat = (host: string): string =>
  `Failed to send heartbeat request: Put "https://${host}:8443/internal/database": context deadline exceeded`;

it.each([
  ['its address', { last_message: heartbeat('10.0.0.11') }, 'node-11'],
  ['the entity', { entity_url: '/1.0/cluster/members/b%C3%BCro%205' }, 'büro 5'],
  ['only the reporting member', { last_message: 'no space left' }, 'node-1'],
  ['an unknown address', { last_message: heartbeat('10.0.0.9') }, 'node-1'],
  ['no member', { location: '' }, null],
])('memberOfWarning handles a warning that names %s', (_by, differs, member) => {
  expect(memberOfWarning(warning('w', { location: 'node-1', last_message: '', ...differs }), members)).toBe(
    member,
  );
});
