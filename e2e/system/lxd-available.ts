import { findLxd } from '../clusters/lxd.ts';

/** The reason to skip LXD tests, or undefined if LXD is available. */
export async function whyNoLxd(): Promise<string | undefined> {
  const lxd = await findLxd();
  return 'missing' in lxd ? lxd.missing : undefined;
}
