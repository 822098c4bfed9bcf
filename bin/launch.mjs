// Runs a command of `rollcall`, in a package or in a checkout.

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { isatty } from 'node:tty';
import './follow-npm.mjs';
import { ALLOCATOR, FLAGS, OWN_NODE_FLAGS } from './memory.mjs';

const ROOT = join(import.meta.dirname, '..');
const { argv, env, execArgv, execPath, platform } = process;
const command = argv[2];

// Without a listener, SIGUSR1 opens the inspector, which would expose the private key.
process.on('SIGUSR1', () => {});
// A service reloads on SIGHUP (proxy/app/start.ts), so the signal must not end it while it loads.
if (command === 'start' && ![0, 1, 2].some(isatty)) process.on('SIGHUP', () => {});

const isCheckout = existsSync(join(ROOT, 'proxy/main.ts'));
const serves = command === 'start' && !argv.includes('--help') && !argv.includes('-h');
const flags = execPath === join(ROOT, 'runtime/node') ? [...FLAGS, ...OWN_NODE_FLAGS] : FLAGS;
const hasRestarted = flags.every((flag) => execArgv.includes(flag));

if (isCheckout && !hasRestarted) await (await import('./checkout.mjs')).prepareCheckout({ build: serves });

// Messages show commands in a form that runs this installation (proxy/core/util/invocation.ts). A wrapper sets its own path.
env.ROLLCALL_LAUNCHER ??= join(ROOT, 'rollcall.mjs');

// The memory settings apply only at startup. Other commands end before they use much, and Windows has no execve.
if (['start', 'history'].includes(command) && !hasRestarted && platform !== 'win32') {
  const args = ['--disable-sigusr1', ...flags, ...execArgv, ...argv.slice(1)];
  process.execve(execPath, [execPath, ...args], { ...ALLOCATOR, ...env });
}

// In a checkout, only a running server needs the build.
await import(isCheckout && !serves ? '../proxy/main.ts' : '../compiled/main.js');
