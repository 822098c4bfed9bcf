/** Builds the Debian package. */

import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join, relative } from 'node:path';
import { gzipSync } from 'node:zlib';
import { RELEASE } from '../proxy/core/util/version.ts';
import { EXAMPLE_CONFIG } from '../proxy/features/setup/service/example-config.ts';
import { SYSUSERS_ENTRY, UNIT_MARKER, formatUnit } from '../proxy/features/setup/service/unit.ts';
import { NODE, finishApplication } from './application.ts';
import { formatBashCompletion } from './completion.ts';
import { EXECUTABLE, run, write } from './files.ts';
import { formatManPage } from './man-page.ts';

const APPLICATION = '/usr/lib/rollcall';
const DOCS = '/usr/share/doc/rollcall';
const MAINTAINER = `${process.env['DEBFULLNAME'] || 'Rollcall maintainers'} <${process.env['DEBEMAIL'] || 'rollcall@example.org'}>`;

/** Moves `application` into the package and returns the name of the file written to `outDir`. */
export function buildDeb(application: string, version: string, workDir: string, outDir: string): string {
  const root = join(workDir, 'debian/rollcall');
  const at = (...path: string[]): string => join(root, ...path);
  for (const directory of ['/usr/lib', '/usr/bin', DOCS]) mkdirSync(at(directory), { recursive: true });
  renameSync(application, at(APPLICATION));
  finishApplication(at(APPLICATION), 'deb');
  symlinkSync('../lib/rollcall/bin/rollcall', at('/usr/bin/rollcall'));

  for (const name of ['docs', 'README.md', 'CHANGELOG.md', 'THIRD-PARTY-LICENSES.txt', 'rollcall.cdx.json'])
    renameSync(at(APPLICATION, name), at(DOCS, name));
  for (const name of ['LICENSE', 'Containerfile', 'compose.yaml']) rmSync(at(APPLICATION, name));
  write(at(DOCS, 'copyright'), readTemplate('copyright'));
  write(at(DOCS, 'changelog.gz'), gzipSync(formatChangelog(version), { level: 9 }));

  const start = { node: `${APPLICATION}/${NODE}`, program: `${APPLICATION}/rollcall.mjs` };
  write(at('/lib/systemd/system/rollcall.service'), formatUnit({ ...start, command: 'sudo rollcall' }));
  write(at('/usr/lib/sysusers.d/rollcall.conf'), `${SYSUSERS_ENTRY}\n`);
  // Not a conffile: commands edit the configuration, so dpkg would ask about it during upgrades.
  write(at('/usr/share/rollcall/rollcall.yaml'), EXAMPLE_CONFIG);
  write(at('/usr/share/bash-completion/completions/rollcall'), formatBashCompletion());
  write(at('/usr/share/man/man1/rollcall.1.gz'), gzipSync(formatManPage(RELEASE, new Date()), { level: 9 }));
  write(at('/usr/share/lintian/overrides/rollcall'), readTemplate('lintian-overrides'));

  const architecture = run(workDir, 'dpkg', '--print-architecture').trim();
  const fields = {
    VERSION: version,
    ARCHITECTURE: architecture,
    MAINTAINER,
    SIZE: run(root, 'du', '--summarize', '--apparent-size', '-k', '.').replace(/\s[^]*/, ''),
    LIBRARIES: findLibraries(workDir, at(APPLICATION, NODE)),
    UNIT_MARKER,
  };
  write(at('DEBIAN/md5sums'), formatChecksums(root));
  write(at('DEBIAN/control'), readTemplate('control', fields));
  for (const name of ['postinst', 'prerm', 'postrm'])
    write(at('DEBIAN', name), readTemplate(name, fields), EXECUTABLE);

  const file = `rollcall_${version}_${architecture}.deb`;
  // Every version of dpkg reads gzip, and xz needs minutes for the runtime.
  run(workDir, 'dpkg-deb', '--root-owner-group', '-Zgzip', '-z6', '--build', root, join(outDir, file));
  return file;
}

/** Reads a file in debian/ and fills in its `@NAME@` placeholders. */
function readTemplate(name: string, fields: Readonly<Record<string, string>> = {}): string {
  const text = readFileSync(join(import.meta.dirname, 'debian', name), 'utf8');
  return text.replaceAll(/@([A-Z_]+)@/g, (placeholder, field: string) => fields[field] ?? placeholder);
}

/** Returns the packages that provide the shared libraries of the binary, with their minimum versions. */
function findLibraries(workDir: string, binary: string): string {
  // dpkg-shlibdeps runs only in a source tree.
  write(join(workDir, 'debian/control'), 'Source: rollcall\n\nPackage: rollcall\nArchitecture: any\n');
  return run(workDir, 'dpkg-shlibdeps', '-O', binary).replace('shlibs:Depends=', '').trim();
}

function formatChecksums(root: string): string {
  return readdirSync(root, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map(({ parentPath, name }) => join(parentPath, name))
    .map((file) => `${createHash('md5').update(readFileSync(file)).digest('hex')}  ${relative(root, file)}\n`)
    .join('');
}

const formatChangelog = (version: string): string => `rollcall (${version}) unstable; urgency=medium

  * See CHANGELOG.md for the changes in this release.

 -- ${MAINTAINER}  ${new Date().toUTCString().replace('GMT', '+0000')}
`;
