import { expect, it } from 'vitest';
import { runtimeDependencies } from './dependencies.ts';

const paths = runtimeDependencies('').map(({ path }) => path);

it('includes a package that is required only as a peer', () => {
  expect(paths).toContain('node_modules/@peculiar/asn1-schema');
});

it('leaves out development tools', () => {
  expect(paths).not.toContain('node_modules/vitest');
});
