import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { ROOT } from './files.ts';

type Bom = { metadata: { component: { name: string } }; components: { name: string }[] };

it('lists shipped dependencies, even those shared with development tools', () => {
  const directory = mkdtempSync(join(tmpdir(), 'rollcall-sbom-test-'));
  expect(spawnSync(process.execPath, [join(ROOT, 'packaging/sbom.ts'), directory]).status).toBe(0);
  const [shipped, everything] = ['rollcall.cdx.json', 'rollcall-development.cdx.json'].map((file) => {
    const bom: Bom = JSON.parse(readFileSync(join(directory, file), 'utf8'));
    expect(bom.metadata.component.name).toBe('rollcall');
    return bom.components.map(({ name }) => name);
  });
  rmSync(directory, { recursive: true });
  expect(shipped).toEqual(expect.arrayContaining(['fastify', 'vite', 'zod']));
  expect(shipped).not.toContain('vitest');
  expect(everything).toEqual(expect.arrayContaining(['vite', 'vitest']));
});
