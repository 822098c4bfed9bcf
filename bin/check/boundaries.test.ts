import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join, posix } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ALLOWED_IMPORTS, FEATURE_USES } from '../../oxlint.config.ts';
import { ROOT } from '../program.ts';
import { resolveImport, subpathOf } from './subpaths.ts';

type Import = readonly [importer: string, imported: string, verdict: 'refused' | 'allowed'];

const EXAMPLES: readonly Import[] = [
  ['web/ui/Table.tsx', '../lib/rows.ts', 'allowed'],
  ['web/ui/Table.tsx', '../core/components/MemberBadge.tsx', 'refused'],
  ['web/ui/Table.tsx', '~wire/snapshot.ts', 'refused'],
  ['web/ui/Table.tsx', '@tanstack/react-query', 'refused'],
  ['web/lib/rows.ts', '../core/url/at.ts', 'refused'],
  ['web/lib/rows.ts', '~wire/snapshot.ts', 'allowed'],
  ['web/core/url/at.ts', '../api/client.ts', 'refused'],
  ['web/core/api/client.ts', '../url/paths.ts', 'allowed'],
  ['web/core/api/client.ts', '../components/MemberBadge.tsx', 'refused'],
  ['web/core/components/MemberBadge.tsx', '../../ui/Table.tsx', 'allowed'],
  ['web/core/components/MemberBadge.tsx', '../pages/MemberPage.tsx', 'refused'],
  ['web/core/components/table/Row.tsx', '../MemberBadge.tsx', 'allowed'],
  ['web/core/components/table/Row.tsx', '../../../ui/Table.tsx', 'allowed'],
  ['web/core/components/table/Row.tsx', '../../pages/MemberPage.tsx', 'refused'],
  ['web/core/components/table/cells/Cell.tsx', '../../../pages/MemberPage.tsx', 'refused'],
  ['web/core/pages/MemberPage.tsx', './OverviewPage.tsx', 'refused'],
  ['web/core/pages/MemberPage.tsx', './member/Facts.tsx', 'allowed'],
  ['web/core/pages/member/Facts.tsx', '../OverviewPage.tsx', 'refused'],
  ['web/core/pages/HomePage.tsx', './overview/OverviewPage.tsx', 'refused'],
  ['web/core/pages/member/MemberPage.tsx', '../overview/OverviewPage.tsx', 'refused'],
  ['web/core/pages/MemberPage.tsx', '../../app/routes.tsx', 'refused'],
  ['web/core/pages/wall/tiles/Tile.tsx', '../../overview/OverviewPage.tsx', 'refused'],
  ['web/app/routes.tsx', '../core/pages/MemberPage.tsx', 'allowed'],
  ['web/core/api/client.ts', '../../../proxy/core/wire/snapshot.ts', 'refused'],
  ['web/core/api/client.ts', '~wire/snapshot.ts', 'allowed'],
  ['web/main.tsx', '../proxy/core/lxd/client.ts', 'refused'],
  ['web/core/api/client.ts', 'node:fs', 'refused'],
  ['proxy/main.ts', './core/history/sqlite.ts', 'allowed'],
  ['proxy/main.ts', '../web/main.tsx', 'refused'],
  ['proxy/core/domain/assess.ts', './quorum.ts', 'allowed'],
  ['proxy/core/domain/assess.ts', '../wire/snapshot.ts', 'allowed'],
  ['proxy/core/domain/assess.ts', '../util/result.ts', 'refused'],
  ['proxy/core/domain/assess.ts', 'node:fs', 'refused'],
  ['proxy/core/domain/assess.ts', 'zod/mini', 'refused'],
  ['proxy/core/wire/snapshot.ts', '../domain/assess.ts', 'refused'],
  ['proxy/core/wire/snapshot.ts', 'zod', 'refused'],
  ['proxy/core/wire/snapshot.ts', 'zod/mini', 'allowed'],
  ['proxy/sim/world.ts', '../core/domain/roles.ts', 'refused'],
  ['proxy/sim/handlers/members.ts', '../../core/domain/roles.ts', 'refused'],
  ['proxy/sim/handlers/members.ts', '../world.ts', 'allowed'],
  ['proxy/core/lxd/client.ts', '../cluster/cluster.ts', 'refused'],
  ['proxy/core/lxd/client.ts', '../util/result.ts', 'allowed'],
  ['proxy/core/lxd/client.ts', '../history/store.ts', 'refused'],
  ['proxy/core/lxd/client.ts', '../../main.ts', 'refused'],
  ['proxy/core/cluster/cluster.ts', '../lxd/client.ts', 'allowed'],
  ['proxy/core/cluster/polling/prober.ts', '../../lxd/client.ts', 'allowed'],
  ['proxy/core/cluster/cluster.ts', '../history/sqlite.ts', 'refused'],
  ['proxy/core/cluster/cluster.ts', '../../app/app.ts', 'refused'],
  ['proxy/features/notes/routes.ts', '../../core/http/plugins/errors.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../../core/cluster/clusters.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../../sim/world.ts', 'refused'],
  ['proxy/features/notes/routes.ts', './draft.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../review/routes.ts', 'refused'],
  ['proxy/features/notes/revisions/list.ts', '../draft.ts', 'allowed'],
  ['proxy/features/notes/revisions/list.ts', '../../review/routes.ts', 'refused'],
  ['proxy/features/notes/revisions/list.ts', '../../../core/lxd/client.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../../app/app.ts', 'refused'],
  ['proxy/features/notes/routes.ts', '../../core/auth/viewer.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../audit/session-routes.ts', 'refused'],
  ['proxy/features/notes/a/b/c/deep.ts', '../../../../../core/http/audit.ts', 'allowed'],
  ['proxy/features/notes/a/b/c/deep.ts', '../../../../../app/app.ts', 'refused'],
  ['proxy/features/notes/a/b/c/deep.ts', '../../../../review/routes.ts', 'refused'],
  ['proxy/features/notes/a/b/c/d/deeper.ts', '../../../../../../app/app.ts', 'refused'],
  ['proxy/app/app.ts', '../features/notes/feature.ts', 'allowed'],
  ['proxy/core/cli/check.ts', '../../app/app.ts', 'refused'],
  ['proxy/core/http/feature.ts', '../cluster/clusters.ts', 'allowed'],
  ['proxy/core/http/feature.ts', '../../features/notes/routes.ts', 'refused'],
  ['proxy/core/http/plugins/errors.ts', '../../../app/app.ts', 'refused'],
  ['proxy/core/cluster/cluster.ts', '../http/audit.ts', 'refused'],
  ['proxy/core/config/config.ts', '../auth/account.ts', 'allowed'],
  ['proxy/core/config/config.ts', '../../features/alerts/alerts.ts', 'refused'],
  ['proxy/core/auth/viewer.ts', '../cluster/clusters.ts', 'refused'],
  ['proxy/core/auth/oidc/login.ts', '../../config/config.ts', 'refused'],
  ['proxy/core/history/store.ts', '../auth/viewer.ts', 'refused'],
  ['proxy/core/cluster/cluster.ts', '../lxd/client.test.ts', 'refused'],
  ['proxy/core/cluster/cluster.ts', '../lxd/index.ts', 'refused'],
  ['proxy/app/app.ts', './app.test.ts', 'refused'],
  ['proxy/app/app.ts', './plugins/index.ts', 'refused'],
  ['proxy/core/lxd/client.test.ts', '../../sim/start.ts', 'allowed'],
  ['proxy/core/util/log.ts', './clock.ts', 'allowed'],
  ['proxy/core/util/log.ts', '../config/config.ts', 'refused'],
  ['proxy/core/util/log.ts', '../wire/snapshot.ts', 'refused'],
  ['proxy/core/history/stored/member.ts', './part.ts', 'allowed'],
  ['proxy/core/history/stored/member.ts', '../store.ts', 'refused'],
  ['proxy/core/history/stored/member.ts', '../../wire/snapshot.ts', 'allowed'],
  ['e2e/simulation/check/check.ts', '../../../proxy/core/wire/api.ts', 'allowed'],
  ['e2e/simulation/check/check.ts', '../../../proxy/core/domain/time.ts', 'refused'],
  ['e2e/specs/overview.e2e.ts', '../fixtures.ts', 'allowed'],
  ['e2e/specs/overview.e2e.ts', '../clusters/real.ts', 'refused'],
  ['proxy/features/maintenance/run.ts', '../actions/actions.ts', 'allowed'],
  ['proxy/features/maintenance/run.ts', '../resilience/routes.ts', 'refused'],
  ['proxy/features/actions/actions.ts', '../maintenance/run.ts', 'refused'],
  ['proxy/features/resilience/rules/predict.ts', 'node:fs', 'refused'],
  ['web/core/components/MemberBadge.tsx', '../../features/actions/ActionButton.tsx', 'refused'],
  ['web/core/components/MemberBadge.tsx', '~features/resilience/wire/resilience.ts', 'refused'],
  ['web/features/resilience/Table.tsx', '~features/resilience/wire/resilience.ts', 'allowed'],
  ['web/features/resilience/Table.tsx', '~features/resilience/routes.ts', 'refused'],
  ['web/features/resilience/Table.tsx', '~features/maintenance/cli/maintenance.ts', 'refused'],
  ['web/features/resilience/Table.tsx', '../actions/ActionButton.tsx', 'allowed'],
  ['web/features/wall/Tile.tsx', '../actions/ActionButton.tsx', 'refused'],
  ['e2e/fixtures.ts', '../web/lib/rows.ts', 'refused'],
  ['web/core/api/client.ts', '../../../e2e/fixtures.ts', 'refused'],
  ['web/features/wall/Tile.tsx', '../../core/pages/MemberPage.tsx', 'refused'],
  ['web/lib/rows.ts', '~features/resilience/wire/resilience.ts', 'refused'],
  ['proxy/core/lxd/client.ts', '~wire/snapshot.ts', 'refused'],
  ['proxy/core/lxd/client.test.ts', '../../../e2e/fixtures.ts', 'refused'],
  ['proxy/features/notes/routes.ts', '../../core/history/postgres.ts', 'refused'],
  ['e2e/simulation/check/check.ts', '../../../proxy/features/alerts/wire/alerts.ts', 'allowed'],
  ['e2e/simulation/check/check.ts', '../../../proxy/features/alerts/alerting.ts', 'refused'],
  ['e2e/simulation/check/check.ts', '../../../proxy/sim/world.ts', 'refused'],
  ['e2e/simulation/check/check.ts', '../../../proxy/core/wire/api.test.ts', 'refused'],
  ['e2e/simulation/check/check.ts', '../../../web/lib/rows.ts', 'refused'],
];

/** Folders that no rule allows. */
const OUTSIDERS = { proxy: 'proxy/testing', web: 'web/app', e2e: 'e2e/clusters' };

/** For every folder with a rule, one import of each sibling that it may not use, and one from outside the layers. */
const PLANTED = Object.entries(ALLOWED_IMPORTS).flatMap(([parent, folders]) =>
  Object.entries(folders).flatMap(([name, allowed]) => {
    const siblings = Object.keys(folders).filter((each) => each !== name && !allowed.includes(each));
    const outsider = Object.entries(OUTSIDERS).find(([side]) => parent.startsWith(side))?.[1] ?? '';
    const own = `${parent}/${name}/planted`;
    return [outsider, ...siblings.map((each) => `${parent}/${each}`)].map((folder): Import => [
      `${own}/file.ts`,
      posix.relative(own, `${folder}/other.ts`),
      'refused',
    ]);
  }),
);

/** Adds the same import as a subpath, if it has one. */
function inBothForms(relative: Import): Import[] {
  const [importer, imported, verdict] = relative;
  const file = posix.join(ROOT, importer);
  const target = resolveImport(file, imported);
  const subpath = target && subpathOf(file, target);
  return subpath ? [relative, [importer, subpath, verdict]] : [relative];
}

const IMPORTS = [...EXAMPLES, ...PLANTED].flatMap(inBothForms);

const CYCLES = {
  'proxy/core/util/one/first.ts': '#core/util/two/second.ts',
  'proxy/core/util/two/second.ts': '#core/util/one/first.ts',
  'web/lib/one/first.ts': '#web/lib/two/second.ts',
  'web/lib/two/second.ts': '#web/lib/one/first.ts',
};

let report = '';
let directory = '';

async function write(path: string, content: string): Promise<void> {
  await mkdir(dirname(join(directory, path)), { recursive: true });
  await writeFile(join(directory, path), content);
}

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rollcall-boundaries-'));
  await write(
    'oxlint.config.ts',
    `export { default } from ${JSON.stringify(join(ROOT, 'oxlint.config.ts'))};\n`,
  );
  for (const manifest of ['package.json', 'web/package.json'])
    await write(manifest, await readFile(join(ROOT, manifest), 'utf8'));
  for (const [importer, imports] of Map.groupBy(IMPORTS, ([file]) => file)) {
    const lines = imports.map(
      ([, from], index) => `import { a as a${index} } from '${from}';\na${index}();\n`,
    );
    await write(importer, lines.join(''));
  }
  for (const [importer, from] of Object.entries(CYCLES))
    await write(importer, `import { a as other } from '${from}';\nexport const a = () => other;\n`);
  report = await lint();
});

afterAll(async () => {
  await rm(directory, { recursive: true, force: true });
});

function lint(): Promise<string> {
  const bin = join(ROOT, 'node_modules/.bin');
  // These files have no node_modules, so the linter finds its type-aware backend through PATH.
  const env = { ...process.env, PATH: [bin, process.env['PATH']].join(delimiter) };
  // Exit code 1 is expected, because the files contain violations.
  return new Promise((resolve) => {
    execFile(join(bin, 'oxlint'), ['-f', 'unix'], { cwd: directory, env }, (_error, stdout) =>
      resolve(stdout),
    );
  });
}

const isReported = (importer: string, message: string): boolean =>
  report.split('\n').some((line) => line.startsWith(`${importer}:`) && line.includes(message));

test.each(IMPORTS)('%s importing %s is %s', (importer, imported, verdict) => {
  expect(isReported(importer, `'${imported}' import is restricted`) ? 'refused' : 'allowed').toBe(verdict);
});

test.each(Object.keys(CYCLES))('a cycle through a subpath is reported in %s', (importer) => {
  expect(isReported(importer, 'import(no-cycle)')).toBe(true);
});

test.each([
  ['proxy/core/cluster/polling/prober.ts', '../../lxd/client.ts', true],
  ['web/core/components/table/Row.tsx', '../../../ui/Table.tsx', true],
  ['e2e/simulation/check/check.ts', '../../../proxy/core/wire/api.ts', true],
  ['proxy/core/cluster/cluster.ts', '../lxd/client.ts', false],
  ['web/core/api/client.ts', '../../../proxy/core/wire/snapshot.ts', false],
])('%s importing %s needs a subpath instead: %s', (importer, imported, needsSubpath) => {
  expect(isReported(importer, `'${imported}' climbs`)).toBe(needsSubpath);
});

test.each(Object.entries(FEATURE_USES))('the features in %s have no cycle', (_side, uses) => {
  for (const [name, direct] of Object.entries(uses)) {
    const reached = new Set(direct);
    for (const each of reached) for (const next of uses[each] ?? []) reached.add(next);
    expect(reached).not.toContain(name);
  }
});
