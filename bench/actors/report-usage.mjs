// Loaded with `--import`. Writes the CPU time and the peak memory of the process to descriptor 3 when it exits.

import { readFileSync, writeSync } from 'node:fs';
import { isMainThread } from 'node:worker_threads';

// Workers inherit the flag.
if (isMainThread)
  process.on('exit', () => {
    const { user, system } = process.cpuUsage();
    // The peak in `process.resourceUsage()` includes the parent's size at the time of the fork.
    const peakKib = Number(/^VmHWM:\s*(\d+)/m.exec(readFileSync('/proc/self/status', 'utf8'))?.[1]);
    writeSync(3, JSON.stringify({ cpuS: (user + system) / 1e6, peakMib: peakKib / 1024 }));
  });
