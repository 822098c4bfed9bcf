import { mkdir, mkdtemp, readFile, readdir, rename, rm, stat, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { DOWNLOADS } from '../downloads.ts';
import { run, type MaybeAvailable } from './software.ts';

/** Caches the unpacked releases, one directory per major version. */
const INCUS_CACHE = join(DOWNLOADS, 'incus');

const KEYRING = '/usr/share/keyrings/debian-archive-keyring.gpg';
/** The Debian release and the suite that provides each version. */
const RELEASE = 'trixie';
const SUITES = { 6: RELEASE, 7: `${RELEASE}-backports` } as const;

export type IncusMajor = keyof typeof SUITES;

/** Incus and the base programs that it needs. apt adds their dependencies. */
const PACKAGES = ['incus-base', 'incus-client', 'coreutils', 'dash', 'gzip', 'tar', 'util-linux'];

/**
 * Returns the `/usr` directory of a Debian system with this Incus. The first call downloads 80 MB with a
 * private apt configuration, and installs no packages.
 */
export async function unpackedIncus(
  major: IncusMajor,
  cache = INCUS_CACHE,
): Promise<MaybeAvailable<{ usr: string }>> {
  const target = join(cache, String(major));
  const usr = join(target, 'usr');
  if (await exists(usr)) return { usr };
  try {
    await fetchIncus(major, cache, target);
    return { usr };
  } catch (error) {
    return {
      missing: `Incus ${major} could not be fetched: ${error instanceof Error ? error.message : String(error)}`,
    };
  }
}

const exists = (path: string): Promise<boolean> =>
  stat(path).then(
    () => true,
    () => false,
  );

async function fetchIncus(major: IncusMajor, cache: string, target: string): Promise<void> {
  const mirror = await debianMirror();
  await mkdir(cache, { recursive: true });
  const work = await mkdtemp(join(cache, '.fetching-'));
  try {
    const apt = await privateApt(work, mirror);
    await run(['apt-get', ...apt, 'update'], process.env);
    const only = ['--yes', '--download-only', '--no-install-recommends', '--target-release', SUITES[major]];
    await run(['apt-get', ...apt, ...only, 'install', ...PACKAGES], process.env);
    const archives = join(work, 'cache/archives');
    const root = join(work, 'root');
    for (const name of await readdir(archives)) {
      if (name.endsWith('.deb')) await run(['dpkg', '-x', join(archives, name), root], process.env);
    }
    // Rename only when complete. If a concurrent run finished first, use its directory.
    await rename(root, target).catch(async (error: unknown) => {
      if (!(await exists(target))) throw error;
    });
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Returns this machine's package mirror. Throws if it is not a Debian mirror. */
async function debianMirror(): Promise<string> {
  const osRelease = await readFile('/etc/os-release', 'utf8').catch(() => '');
  const [, codename] = /^VERSION_CODENAME=(.+)$/m.exec(osRelease) ?? [];
  if (!/^ID=debian$/m.test(osRelease) || codename === undefined)
    throw new Error('this machine is not running Debian');
  // Lines like: 'http://mirror/debian/dists/bookworm/InRelease' file-name size
  const indexes = await run(['apt-get', '--print-uris', 'update'], process.env);
  const [, mirror] = new RegExp(`^'(\\S+)/dists/${codename}/InRelease'`, 'm').exec(indexes) ?? [];
  if (mirror === undefined) throw new Error(`apt has no source for ${codename}`);
  return mirror;
}

/**
 * apt options for private sources, lists, cache and status below `dir`. The status is empty, so the download
 * does not depend on the installed packages.
 */
async function privateApt(dir: string, mirror: string): Promise<string[]> {
  const sources = join(dir, 'sources.list');
  const lines = Object.values(SUITES).map((suite) => `deb [signed-by=${KEYRING}] ${mirror} ${suite} main\n`);
  await writeFile(sources, lines.join(''));
  await writeFile(join(dir, 'status'), '');
  await mkdir(join(dir, 'lists/partial'), { recursive: true });
  await mkdir(join(dir, 'cache/archives/partial'), { recursive: true });
  const settings = {
    'Dir::Etc::sourcelist': sources,
    'Dir::Etc::sourceparts': '-',
    'Dir::State::lists': join(dir, 'lists'),
    'Dir::State::status': join(dir, 'status'),
    'Dir::Cache': join(dir, 'cache'),
    // The system's apt user may not be able to write here.
    'APT::Sandbox::User': 'root',
    'APT::Update::Error-Mode': 'any',
    'Acquire::Languages': 'none',
    'Acquire::Retries': '2',
    'Acquire::http::Timeout': '20',
  };
  return ['--quiet', ...Object.entries(settings).flatMap(([key, value]) => ['-o', `${key}=${value}`])];
}
