/** Runs before each unit test file. */

import * as fc from 'fast-check';
import { afterAll, afterEach, vi } from 'vitest';
import { enableFreezing } from '../core/util/freeze.ts';

enableFreezing();

// A fixed seed makes property test failures reproducible.
fc.configureGlobal({ seed: 20_261_125 });

// These change the commands that messages show, for example under `sudo npm test`.
for (const name of ['SUDO_USER', 'ROLLCALL_COMMAND', 'ROLLCALL_LAUNCHER']) delete process.env[name];

// Vitest has no option that restores timers.
afterEach(() => void vi.useRealTimers());

// `unstubEnvs` and `unstubGlobals` act before a test, which is too late for the imports of the next file.
afterAll(() => void vi.unstubAllEnvs().unstubAllGlobals());
