/** The cache for software that tests download: Incus, Debian and an old Node.js. */

import { homedir } from 'node:os';
import { join } from 'node:path';

/** Outside the checkout, so that clones share it: it is about 1 GB and takes minutes to fetch. */
export const DOWNLOADS = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'rollcall-tests');
