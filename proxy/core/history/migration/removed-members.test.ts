import { expect, it } from 'vitest';
import { unwrap } from '../read/store-reads.ts';
import { fact } from '../testing/batches.ts';
import { converted } from '../testing/converted.ts';
import { removedMembers } from './removed-members.ts';

const frame = (fromMs: number, clustered: boolean) => fact('', fromMs, { cluster: { clustered } }, 'frame');
const member = (fromMs: number, failure_domain: string) => fact('a', fromMs, { failure_domain });

it.each([
  ['a cluster for which a removed member responded', [member(1, 'default')], true],
  ['a standalone server', [member(1, '')], false],
  ['a standalone server that was clustered later', [member(1, ''), member(5, 'default')], false],
  ['a server without members', [], false],
])('tells whether %s was clustered', async (_case, members, clustered) => {
  const store = await converted(removedMembers, 10, { facts: [frame(2, false), frame(5, true), ...members] });
  expect(await unwrap(store.at('prod', ['frame'], 3))).toMatchObject([{ value: { cluster: { clustered } } }]);
});
