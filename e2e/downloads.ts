/** Where the tests keep other people's software that they fetch once: Incus, a Debian, an old Node. */
import { homedir } from 'node:os';
import { join } from 'node:path';

/** Outside of the checkout: it is a gigabyte, takes minutes to fetch and unpack, and is the same for every clone. */
export const DOWNLOADS = join(process.env['XDG_CACHE_HOME'] || join(homedir(), '.cache'), 'rollcall-tests');
