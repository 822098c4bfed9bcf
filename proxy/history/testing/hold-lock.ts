/** Tries to lock the directory in its first argument, prints the result and runs until it is killed. */
import { takeLock } from '../lock.ts';

const taken = takeLock(process.argv[2] ?? '', process.pid);
process.stdout.write(`${taken.ok ? 'taken' : taken.error.kind}\n`);
process.stdin.resume();
