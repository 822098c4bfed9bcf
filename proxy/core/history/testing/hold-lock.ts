/** Tries to lock the directory in its first argument, prints the result and runs until it is killed. */

import { acquireLock } from '../location/lock.ts';

const lock = acquireLock(process.argv[2] ?? '', process.pid);
process.stdout.write(`${lock.ok ? 'taken' : lock.error.kind}\n`);
process.stdin.resume();
