import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Member } from './member.ts';
import { run } from './software.ts';

export const IDLE_IMAGE = 'idle';

const METADATA = JSON.stringify({ architecture: archOf(process.arch), creation_date: 1 });

/** Sleeps until it is signaled, then exits after STOPS_AFTER_S seconds. */
const INIT = `#!/bin/sh
trap 'sleep \${STOPS_AFTER_S:-0}; exit 0' PWR TERM INT
while :; do sleep 60 & wait $!; done
`;
const PROGRAMS = ['/bin/sh', '/bin/sleep'];
const MOUNT_POINTS = ['dev', 'proc', 'sys', 'sbin', 'tmp'];

/** Imports `idle`, a 2 MB container image that only sleeps. Its files are created in `dir`. */
export async function importIdleImage(agent: Member, dir: string): Promise<void> {
  const content = join(dir, 'idle-image');
  const rootfs = join(content, 'rootfs');
  for (const place of MOUNT_POINTS) await mkdir(join(rootfs, place), { recursive: true });
  const libraries = (await run(['ldd', ...PROGRAMS], process.env)).match(/(?<=\s)\/\S+(?= \()/g) ?? [];
  await run(['cp', '--parents', '-L', ...PROGRAMS, ...new Set(libraries), rootfs], process.env);
  const init = join(rootfs, 'sbin/init');
  await writeFile(init, INIT);
  await chmod(init, 0o755);
  // JSON is valid YAML.
  await writeFile(join(content, 'metadata.yaml'), METADATA);
  const archive = `${content}.tar.gz`;
  await run(['tar', '-C', content, '-czf', archive, 'metadata.yaml', 'rootfs'], process.env);
  await agent.client(['image', 'import', archive, '--alias', IDLE_IMAGE]);
  // A container's root user is unprivileged on the host but must reach its files.
  await chmod(dir, 0o711);
}

function archOf(arch: NodeJS.Architecture): string {
  return arch === 'arm64' ? 'aarch64' : 'x86_64';
}
