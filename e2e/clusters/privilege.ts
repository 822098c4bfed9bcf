import { getuid, platform } from 'node:process';
import { run } from './software.ts';

/** The reason why daemons cannot run on this machine, or undefined if they can. */
export async function whyNoDaemons(): Promise<string | undefined> {
  if (platform !== 'linux') return 'LXD and Incus run on Linux only';
  if (getuid?.() !== 0) return 'LXD and Incus must be started as root';
  try {
    await run(['unshare', '--mount', '--', 'true'], process.env);
  } catch {
    return 'mount namespaces are unavailable (a container without CAP_SYS_ADMIN?)';
  }
  return undefined;
}
