/** Assembles the application directory that the archive and the Debian package share. */

import { chmodSync, copyFileSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { ALLOCATOR, FLAGS, OWN_NODE_FLAGS } from '../bin/memory.mjs';
import type { Dependency } from './dependencies.ts';
import { EXECUTABLE, ROOT, run, write } from './files.ts';
import type { Runtime } from './runtime.ts';

export const NODE = 'runtime/node';

/** Matches paths within a package. Nested packages are copied on their own. */
const UNUSED =
  /^(?:node_modules|tests?|docs?|examples?|benchmarks?|coverage)\/|(?:^|\/)\.|\.(?:map|[cm]?ts|md|sh)$|^index\.html$/;

/** Unpacks the npm package into `directory`, and adds its dependencies and the runtime. */
export function assembleApplication(
  directory: string,
  npmPackage: string,
  dependencies: readonly Dependency[],
  runtime: Runtime,
): void {
  mkdirSync(join(directory, 'runtime'), { recursive: true });
  run(directory, 'tar', '--extract', '--strip-components=1', '--no-same-owner', '--file', npmPackage);
  for (const { path } of dependencies) {
    for (const entry of readdirSync(join(ROOT, path), { recursive: true, withFileTypes: true })) {
      const source = join(entry.parentPath, entry.name);
      const file = relative(ROOT, source);
      if (entry.isFile() && !UNUSED.test(relative(path, file)))
        write(join(directory, file), withoutShebang(source));
    }
  }
  const program = join(directory, 'rollcall.mjs');
  write(program, withoutShebang(program));
  chmodSync(program, 0o644);
  copyFileSync(runtime.path, join(directory, NODE));
  chmodSync(join(directory, NODE), EXECUTABLE);
}

/** Only the bundled runtime runs these files. A shebang would look for a system Node. */
function withoutShebang(path: string): Buffer {
  const content = readFileSync(path);
  return content.toString('latin1', 0, 2) === '#!' ? content.subarray(content.indexOf('\n')) : content;
}

/** Records the kind of installation for proxy/features/setup/service/installation.ts, and writes the `rollcall` command. */
export function finishApplication(directory: string, distribution: 'deb' | 'archive'): void {
  const { name, version, license, type, engines } = JSON.parse(
    readFileSync(join(ROOT, 'package.json'), 'utf8'),
  );
  const manifest = { name, version, license, type, engines, distribution };
  write(join(directory, 'package.json'), `${JSON.stringify(manifest, null, 2)}\n`);
  write(join(directory, 'bin/rollcall'), formatLauncher(distribution), EXECUTABLE);
}

function formatLauncher(distribution: 'deb' | 'archive'): string {
  const serviceCommand = `# Commands in messages are meant for the service, unless a user starts a separate server.
[ "\${1-}" = start ] || export ROLLCALL_COMMAND="\${ROLLCALL_COMMAND:-sudo rollcall}"
`;
  const allocator = Object.entries(ALLOCATOR).map(([name, value]) => `${name}="\${${name}-${value}}"`);
  return `#!/bin/sh
# Runs Rollcall with the bundled Node.js.
ROLLCALL_LAUNCHER=$(readlink -f -- "$0") || exit
export ROLLCALL_LAUNCHER
root=\${ROLLCALL_LAUNCHER%/bin/*}
export ${allocator.join(' ')}
${distribution === 'deb' ? serviceCommand : ''}# SIGUSR1 would open the inspector, which exposes the private keys.
exec "$root/${NODE}" --disable-sigusr1 ${[...FLAGS, ...OWN_NODE_FLAGS].join(' ')} "$root/rollcall.mjs" "$@"
`;
}
