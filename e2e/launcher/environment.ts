import { homedir } from 'node:os';
import { join } from 'node:path';

/**
 * Returns the environment without test runner and Rollcall variables. Registry access and the npm cache are
 * preserved.
 */
export function cleanEnvironment(): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(
    ([name]) => !/^(?:NODE_ENV|NODE_OPTIONS|VITEST|LXD_|ROLLCALL_|npm_)/.test(name),
  );
  return { ...Object.fromEntries(inherited), npm_config_cache: join(homedir(), '.npm') };
}
