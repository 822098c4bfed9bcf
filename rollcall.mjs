#!/usr/bin/env node
// The `rollcall` command. It must run on Node 18, so that a checkout can download a newer Node.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isatty } from 'node:tty';
import { fileURLToPath } from 'node:url';
import './bin/follow-npm.mjs';
import { ALLOCATOR, FLAGS, OWN_NODE_FLAGS } from './bin/memory.mjs';
import { OLDEST_NODE, isNewEnough } from './bin/oldest-node.mjs';

// Messages show commands in a form that runs this installation (proxy/core/util/invocation.ts). A wrapper sets its own path.
process.env.ROLLCALL_LAUNCHER ??= fileURLToPath(import.meta.url);

// These apply to the process that runs the command, which is started or executed below.
for (const [name, value] of Object.entries(ALLOCATOR)) process.env[name] ??= value;

// A service reloads on SIGHUP (proxy/app/start.ts), so the signal must not end it while it loads.
if (process.argv[2] === 'start' && ![0, 1, 2].some(isatty)) process.on('SIGHUP', () => {});

if (existsSync(new URL('proxy/main.ts', import.meta.url))) {
  const { ROOT, launch } = await import('./bin/launch.mjs');
  const args = process.argv.slice(2);
  // Only a running server needs the build.
  const serves = args[0] === 'start' && !args.includes('--help') && !args.includes('-h');
  // These commands read a token or password from stdin.
  const readsStdin = ['enroll', 'passwd', 'setup', 'unenroll', 'user'].includes(args[0]);
  process.exitCode = await launch({
    dependencies: 'production',
    builds: serves,
    programs: [[...FLAGS, join(ROOT, serves ? 'compiled/main.js' : 'proxy/main.ts'), ...args]],
    ownNodeFlags: OWN_NODE_FLAGS,
    // The server must see a terminal on stdin to know that SIGHUP means that it was closed.
    input: readsStdin || (serves && isatty(0)),
    cwd: process.cwd(),
  });
} else if (isNewEnough()) {
  // The npm package is prebuilt. V8 flags apply only at startup, so restart with them.
  const { argv, env, execArgv, execPath, execve, platform } = process;
  // On Windows, execve exists but throws.
  const canRestart = execve !== undefined && platform !== 'win32';
  // The service of the archive and the Debian package runs this file directly, with the bundled Node.
  const isOwnNode = execPath === fileURLToPath(new URL('runtime/node', import.meta.url));
  const flags = isOwnNode ? [...FLAGS, ...OWN_NODE_FLAGS] : FLAGS;
  // The other commands end before they use much memory.
  const needsFlags = ['start', 'history'].includes(argv[2]);
  if (needsFlags && canRestart && !flags.every((flag) => execArgv.includes(flag)))
    execve(execPath, [execPath, ...flags, ...execArgv, ...argv.slice(1)], env);
  // Without a listener, SIGUSR1 opens the inspector, which would expose the private key.
  process.on('SIGUSR1', () => {});
  await import('./compiled/main.js');
} else {
  // The package directory may belong to another user, so Node is not downloaded into it.
  process.stderr.write(
    `rollcall: Node ${process.versions.node} is too old: Rollcall needs ${OLDEST_NODE} or later; install one from https://nodejs.org\n`,
  );
  process.exitCode = 1;
}
