import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import type { Product } from '#e2e/clusters/cluster.ts';
import { outcomeOf } from '../responses.ts';
import { Success } from '../shapes/envelope.ts';
import { Project } from '../shapes/project.ts';
import { firstOf, type Caller, type Subject, untrustedErrorOf } from '../subject.ts';

/** The expected result per certificate: `200` with the listed names, or the error. */
type VisibilityCase = { path: string } & Record<
  Product | 'lxd50',
  { restricted: string; restrictedWithProjects: string }
>;

const REFUSED = { restricted: '403 not authorized', restrictedWithProjects: '403 not authorized' };
const DENIED = '403 Certificate is restricted';
const NO_PROJECT = (project: string) => `403 User does not have permission for project "${project}"`;
/** Incus reports a denied list request as a server error. */
const REFUSED_LIST = '500 User does not have permissions for project';
const NO_PROJECTS = (project: string) => `${REFUSED_LIST} "${project}"`;
const both = (summary: string) => ({ restricted: summary, restrictedWithProjects: summary });

/**
 * The instance `ours` is in the project `default`. `theirs` is in `web`, which no restricted certificate can
 * access.
 */
const TABLE: readonly VisibilityCase[] = [
  ...['/1.0/instances?recursion=1&all-projects=true', '/1.0/instances?all-projects=true'].map((path) => ({
    path,
    lxd50: { restricted: '403 not authorized', restrictedWithProjects: '200 ours' },
    lxd: both(DENIED),
    // A certificate without projects gets an empty list even though instances exist.
    incus: { restricted: '200', restrictedWithProjects: '200 ours' },
  })),
  ...['/1.0/instances?recursion=1', '/1.0/instances?recursion=1&project=default'].map((path) => ({
    path,
    lxd50: { restricted: '403 not authorized', restrictedWithProjects: '200 ours' },
    lxd: { restricted: DENIED, restrictedWithProjects: '200 ours' },
    incus: { restricted: NO_PROJECTS('default'), restrictedWithProjects: '200 ours' },
  })),
  {
    path: '/1.0/instances?recursion=1&project=web',
    lxd50: REFUSED,
    lxd: both(DENIED),
    incus: both(NO_PROJECTS('web')),
  },
  {
    path: '/1.0/instances/ours?project=default',
    lxd50: { restricted: '403 not authorized', restrictedWithProjects: '200 ours' },
    lxd: { restricted: NO_PROJECT('default'), restrictedWithProjects: '200 ours' },
    incus: { restricted: NO_PROJECT('default'), restrictedWithProjects: '200 ours' },
  },
  {
    path: '/1.0/instances/theirs?project=web',
    lxd50: REFUSED,
    lxd: both(NO_PROJECT('web')),
    incus: both(NO_PROJECT('web')),
  },
  ...['/1.0/projects', '/1.0/projects?recursion=1'].map((path) => ({
    path,
    lxd50: { restricted: '200', restrictedWithProjects: '200 default' },
    lxd: { restricted: '200', restrictedWithProjects: '200 default' },
    incus: { restricted: '200', restrictedWithProjects: '200 default' },
  })),
  {
    path: '/1.0/projects/default',
    lxd50: { restricted: '403 not authorized', restrictedWithProjects: '200 default' },
    lxd: { restricted: DENIED, restrictedWithProjects: '200 default' },
    incus: { restricted: NO_PROJECT('default'), restrictedWithProjects: '200 default' },
  },
  { path: '/1.0/projects/web', lxd50: REFUSED, lxd: both(DENIED), incus: both(NO_PROJECT('web')) },
];

const Named = z.object({ name: z.string() });

/** Checks which resources each kind of certificate can see. */
export function visibilityChecks(subject: () => Subject): void {
  const summaryOf = async (caller: Caller, path: string) => {
    const client = subject().as(caller);
    const outcome = await outcomeOf(client, path);
    if (outcome !== '200') return outcome;
    return [outcome, ...namesIn(Success.parse((await client.ask(path)).body).metadata)].join(' ');
  };

  describe('instances and projects', () => {
    const placed = () => {
      const member = firstOf(subject().cluster.memberNames);
      return [
        { name: 'ours', member },
        { name: 'theirs', member, project: 'web' },
      ];
    };
    beforeAll(async () => {
      for (const instance of placed()) await subject().cluster.createInstance(instance);
    });
    afterAll(async () => {
      for (const instance of placed()) await subject().cluster.deleteInstance(instance);
    });

    it.each(TABLE)(
      'are filtered or denied for restricted certificates at $path',
      async ({ path, ...expected }) => {
        const { cluster, has } = subject();
        const { restricted, restrictedWithProjects } =
          expected[has('weak-restrictions') ? 'lxd50' : cluster.product];
        const expectedOf = (outcome: string) => {
          if (has('project-unnamed-in-denial') && outcome.startsWith('403')) return DENIED;
          return has('lists-cut') && outcome.startsWith(REFUSED_LIST) ? '200' : outcome;
        };
        expect({
          restricted: await summaryOf('restricted', path),
          restrictedWithProjects: await summaryOf('restrictedWithProjects', path),
        }).toEqual({
          restricted: expectedOf(restricted),
          restrictedWithProjects: expectedOf(restrictedWithProjects),
        });
      },
    );

    it('are all shown to an administrator', async () => {
      expect(await summaryOf('admin', '/1.0/instances?recursion=1&all-projects=true')).toBe(
        '200 ours theirs',
      );
      const { body } = await subject().as('admin').ask('/1.0/projects?recursion=1');
      const projects = z.array(Project).parse(Success.parse(body).metadata);
      expect(projects.map(({ name }) => name)).toEqual(expect.arrayContaining(['default', 'web']));
      const web = firstOf(projects.filter(({ name }) => name === 'web'));
      expect(web.used_by).toContain('/1.0/instances/theirs?project=web');
    });

    it('are not shown to an unknown certificate', async () => {
      for (const { path } of TABLE)
        expect(await summaryOf('stranger', path)).toBe(`403 ${untrustedErrorOf(subject())}`);
    });
  });
}

/** Extracts names from objects or from the last segment of paths. */
function namesIn(metadata: unknown): string[] {
  const items = Array.isArray(metadata) ? metadata : [metadata];
  return items
    .map((item: unknown) =>
      typeof item === 'string' ? (item.split('/').at(-1) ?? '') : Named.parse(item).name,
    )
    .toSorted();
}
