import { type IncusMajor, unpackedIncus } from './incus-packages.ts';
import { whyNoDaemons } from './privilege.ts';
import { run, type MaybeAvailable, type Software } from './software.ts';

/**
 * Runs a command with its first argument mounted over `/usr`, because Incus needs the C library and programs
 * of its own Debian release. exec() preserves the PID.
 */
const WITH_USR = [
  ...['unshare', '--mount', '--', 'sh', '-c'],
  'mount --bind "$0" /usr && export PATH=/usr/bin:/usr/sbin:/usr/libexec/incus && exec "$@"',
];

/** Returns a private copy of Incus, and downloads it on first use. */
export async function findIncus(major: IncusMajor): Promise<MaybeAvailable<Software>> {
  const reason = await whyNoDaemons();
  if (reason !== undefined) return { missing: reason };
  const unpacked = await unpackedIncus(major);
  if ('missing' in unpacked) return unpacked;
  const within = [...WITH_USR, unpacked.usr];
  const daemon = [...within, 'incusd'];
  const version = (await run([...daemon, '--version'], process.env)).trim();
  return {
    product: 'incus',
    label: `Incus ${version}`,
    daemon,
    client: [...within, 'incus'],
    dirVariable: 'INCUS_DIR',
    clientDirVariable: 'INCUS_CONF',
    init: [...within, 'incus', 'admin', 'init', '--preseed'],
    trust: (certFile, name) => ['config', 'trust', 'add-certificate', certFile, '--name', name],
  };
}
