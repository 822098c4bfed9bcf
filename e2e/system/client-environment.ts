import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Software } from '../clusters/software.ts';
import type { StandaloneServer } from '../clusters/standalone.ts';

/**
 * Returns an environment in which `--local` reaches `server`. The PATH contains only a wrapper for its client,
 * and both products' directories point into the test's own directory.
 */
export async function clientEnvironment(
  software: Software,
  server: StandaloneServer,
): Promise<Record<string, string>> {
  const [bin, unused] = [join(server.dir, 'bin'), join(server.dir, 'unused')];
  await mkdir(bin);
  const command = software.client.map((word) => `'${word}'`).join(' ');
  const script = `#!/bin/sh\nPATH='${process.env['PATH']}' exec ${command} "$@"\n`;
  await writeFile(join(bin, software.product === 'lxd' ? 'lxc' : 'incus'), script, { mode: 0o755 });
  return {
    PATH: bin,
    HOME: unused,
    ...{ LXD_DIR: unused, LXD_CONF: unused, INCUS_DIR: unused, INCUS_CONF: unused },
    [software.dirVariable]: server.member.dir,
    [software.clientDirVariable]: `${server.member.dir}.client`,
  };
}
