import { execFile } from 'node:child_process';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { ROOT } from '../program.ts';

const IMPORTS: readonly (readonly [importer: string, imported: string, verdict: 'refused' | 'allowed'])[] = [
  ['web/ui/Table.tsx', '../lib/rows.ts', 'allowed'],
  ['web/ui/Table.tsx', '../components/MemberBadge.tsx', 'refused'],
  ['web/ui/Table.tsx', '~wire/snapshot.ts', 'refused'],
  ['web/ui/Table.tsx', '@tanstack/react-query', 'refused'],
  ['web/lib/rows.ts', '../url/at.ts', 'refused'],
  ['web/lib/rows.ts', '~wire/snapshot.ts', 'allowed'],
  ['web/url/at.ts', '../api/client.ts', 'refused'],
  ['web/api/client.ts', '../url/paths.ts', 'allowed'],
  ['web/api/client.ts', '../components/MemberBadge.tsx', 'refused'],
  ['web/components/MemberBadge.tsx', '../ui/Table.tsx', 'allowed'],
  ['web/components/MemberBadge.tsx', '../pages/MemberPage.tsx', 'refused'],
  ['web/components/table/Row.tsx', '../MemberBadge.tsx', 'allowed'],
  ['web/components/table/Row.tsx', '../../ui/Table.tsx', 'allowed'],
  ['web/components/table/Row.tsx', '../../pages/MemberPage.tsx', 'refused'],
  ['web/components/table/cells/Cell.tsx', '../../../pages/MemberPage.tsx', 'refused'],
  ['web/pages/MemberPage.tsx', './OverviewPage.tsx', 'refused'],
  ['web/pages/MemberPage.tsx', './member/Facts.tsx', 'allowed'],
  ['web/pages/member/Facts.tsx', '../OverviewPage.tsx', 'refused'],
  ['web/pages/HomePage.tsx', './overview/OverviewPage.tsx', 'refused'],
  ['web/pages/member/MemberPage.tsx', '../overview/OverviewPage.tsx', 'refused'],
  ['web/pages/MemberPage.tsx', '../routes.tsx', 'refused'],
  ['web/pages/wall/tiles/Tile.tsx', '../../overview/OverviewPage.tsx', 'refused'],
  ['web/routes.tsx', './pages/MemberPage.tsx', 'allowed'],
  ['web/api/client.ts', '../../proxy/wire/snapshot.ts', 'refused'],
  ['web/api/client.ts', '~wire/snapshot.ts', 'allowed'],
  ['web/main.tsx', '../proxy/lxd/client.ts', 'refused'],
  ['web/api/client.ts', 'node:fs', 'refused'],
  ['proxy/main.ts', './history/sqlite.ts', 'allowed'],
  ['proxy/main.ts', '../web/main.tsx', 'refused'],
  ['proxy/domain/assess.ts', './quorum.ts', 'allowed'],
  ['proxy/domain/assess.ts', '../wire/snapshot.ts', 'allowed'],
  ['proxy/domain/assess.ts', '../util/result.ts', 'refused'],
  ['proxy/domain/assess.ts', 'node:fs', 'refused'],
  ['proxy/domain/assess.ts', 'zod/mini', 'refused'],
  ['proxy/wire/snapshot.ts', '../domain/assess.ts', 'refused'],
  ['proxy/wire/snapshot.ts', 'zod', 'refused'],
  ['proxy/wire/snapshot.ts', 'zod/mini', 'allowed'],
  ['proxy/sim/world.ts', '../domain/roles.ts', 'refused'],
  ['proxy/sim/handlers/members.ts', '../../domain/roles.ts', 'refused'],
  ['proxy/sim/handlers/members.ts', '../world.ts', 'allowed'],
  ['proxy/lxd/client.ts', '../cluster/cluster.ts', 'refused'],
  ['proxy/lxd/client.ts', '../util/result.ts', 'allowed'],
  ['proxy/lxd/client.ts', '../history/store.ts', 'refused'],
  ['proxy/lxd/client.ts', '../main.ts', 'refused'],
  ['proxy/cluster/cluster.ts', '../lxd/client.ts', 'allowed'],
  ['proxy/cluster/polling/prober.ts', '../../lxd/client.ts', 'allowed'],
  ['proxy/cluster/cluster.ts', '../history/sqlite.ts', 'refused'],
  ['proxy/cluster/cluster.ts', '../app/app.ts', 'refused'],
  ['proxy/features/notes/routes.ts', '../../http/plugins/errors.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../../cluster/clusters.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../../sim/world.ts', 'refused'],
  ['proxy/features/notes/routes.ts', './draft.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../export/routes.ts', 'refused'],
  ['proxy/features/notes/revisions/list.ts', '../draft.ts', 'allowed'],
  ['proxy/features/notes/revisions/list.ts', '../../export/routes.ts', 'refused'],
  ['proxy/features/notes/revisions/list.ts', '../../../lxd/client.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../../app/app.ts', 'refused'],
  ['proxy/features/notes/routes.ts', '../../auth/viewer.ts', 'allowed'],
  ['proxy/features/notes/routes.ts', '../auth/session-routes.ts', 'refused'],
  ['proxy/features/notes/a/b/c/deep.ts', '../../../../../http/audit.ts', 'allowed'],
  ['proxy/features/notes/a/b/c/deep.ts', '../../../../../app/app.ts', 'refused'],
  ['proxy/features/notes/a/b/c/deep.ts', '../../../../export/routes.ts', 'refused'],
  ['proxy/features/notes/a/b/c/d/deeper.ts', '../../../../../../app/app.ts', 'refused'],
  ['proxy/app/app.ts', '../features/notes/feature.ts', 'allowed'],
  ['proxy/app/app.ts', '../cli/output.ts', 'refused'],
  ['proxy/http/feature.ts', '../cluster/clusters.ts', 'allowed'],
  ['proxy/http/feature.ts', '../features/notes/routes.ts', 'refused'],
  ['proxy/http/plugins/errors.ts', '../../app/app.ts', 'refused'],
  ['proxy/cluster/cluster.ts', '../http/audit.ts', 'refused'],
  ['proxy/config/config.ts', '../auth/account.ts', 'allowed'],
  ['proxy/config/config.ts', '../features/alerts/alerts.ts', 'refused'],
  ['proxy/auth/viewer.ts', '../cluster/clusters.ts', 'refused'],
  ['proxy/auth/oidc/login.ts', '../../config/config.ts', 'refused'],
  ['proxy/history/store.ts', '../auth/viewer.ts', 'refused'],
  ['proxy/cluster/cluster.ts', '../lxd/client.test.ts', 'refused'],
  ['proxy/cluster/cluster.ts', '../lxd/index.ts', 'refused'],
  ['proxy/app/app.ts', './app.test.ts', 'refused'],
  ['proxy/app/app.ts', './plugins/index.ts', 'refused'],
  ['proxy/lxd/client.test.ts', '../sim/start.ts', 'allowed'],
  ['proxy/util/log.ts', './clock.ts', 'allowed'],
  ['proxy/util/log.ts', '../config/config.ts', 'refused'],
  ['proxy/util/log.ts', '../wire/snapshot.ts', 'refused'],
  ['proxy/history/stored/member.ts', './part.ts', 'allowed'],
  ['proxy/history/stored/member.ts', '../store.ts', 'refused'],
  ['proxy/history/stored/member.ts', '../../wire/snapshot.ts', 'allowed'],
  ['e2e/simulation/check/check.ts', '../../../proxy/wire/api.ts', 'allowed'],
  ['e2e/simulation/check/check.ts', '../../../proxy/domain/time.ts', 'refused'],
  ['e2e/specs/overview.e2e.ts', '../fixtures.ts', 'allowed'],
  ['e2e/specs/overview.e2e.ts', '../clusters/real.ts', 'refused'],
  ['e2e/fixtures.ts', '../web/lib/rows.ts', 'refused'],
];

let refused = new Set<string>();
let directory = '';

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rollcall-boundaries-'));
  const config = JSON.stringify(join(ROOT, 'oxlint.config.ts'));
  await writeFile(join(directory, 'oxlint.config.ts'), `export { default } from ${config};\n`);
  for (const importer of new Set(IMPORTS.map(([file]) => file))) {
    const imports = IMPORTS.filter(([file]) => file === importer);
    const lines = imports.map(
      ([, from], index) => `import { a as a${index} } from '${from}';\na${index}();\n`,
    );
    await mkdir(dirname(join(directory, importer)), { recursive: true });
    await writeFile(join(directory, importer), lines.join(''));
  }
  refused = await findRefused();
});

afterAll(async () => {
  await rm(directory, { recursive: true, force: true });
});

async function findRefused(): Promise<Set<string>> {
  const bin = join(ROOT, 'node_modules/.bin');
  // These files are outside any package, so the linter finds its type-aware backend through PATH.
  const env = { ...process.env, PATH: [bin, process.env['PATH']].join(delimiter) };
  // Exit code 1 is expected, because the files contain violations.
  const report = await new Promise<string>((resolve) => {
    execFile(join(bin, 'oxlint'), ['-f', 'unix'], { cwd: directory, env }, (_error, stdout) =>
      resolve(stdout),
    );
  });
  const found = report.matchAll(/^(.+?):\d+:\d+: '(.+?)' import is restricted/gm);
  return new Set(Array.from(found, ([, file, imported]) => `${file} → ${imported}`));
}

test.each(IMPORTS)('%s importing %s is %s', (importer, imported, verdict) => {
  expect(refused.has(`${importer} → ${imported}`) ? 'refused' : 'allowed').toBe(verdict);
});
