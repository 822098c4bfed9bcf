import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import * as z from 'zod/mini';
import { outcomeOf, read } from '../responses.ts';
import { Instance, Instances } from '../shapes/instance.ts';
import { firstOf, type Subject } from '../subject.ts';

const ALL = '/1.0/instances?recursion=1&all-projects=true';

export function instanceChecks(subject: () => Subject): void {
  const listed = async (path = ALL, member?: string) =>
    Instances.parse(await read(subject().as('admin', member), path));
  const named = async (name: string) => firstOf((await listed()).filter((each) => each.name === name));

  describe('the instances', () => {
    /** One instance per member, plus one in another project with the same name as the first. */
    const placed = () => {
      const { memberNames } = subject().cluster;
      const inDefault = memberNames.map((member, index) => ({
        name: `on-${index}`,
        member,
        project: 'default',
      }));
      return [...inDefault, { name: 'on-0', member: memberNames.at(-1) ?? '', project: 'web' }];
    };
    beforeAll(async () => {
      for (const instance of placed()) await subject().cluster.createInstance(instance);
    });
    afterAll(async () => {
      for (const instance of placed()) await subject().cluster.deleteInstance(instance);
    });

    it('are listed by every member, with location and project', async () => {
      for (const asked of subject().cluster.memberNames) {
        const instances = await listed(ALL, asked);
        const found = instances.map(({ name, location, project }) => ({ name, member: location, project }));
        expect(found).toHaveLength(placed().length);
        expect(found).toEqual(expect.arrayContaining(placed()));
      }
    });

    it('have a status, a type and timestamps, with 1970 for never started', async () => {
      for (const instance of await listed()) {
        expect(instance).toMatchObject({
          status: 'Stopped',
          status_code: 102,
          type: 'container',
          ephemeral: false,
          profiles: ['default'],
          last_used_at: '1970-01-01T00:00:00Z',
        });
        expect(Date.parse(instance.created_at)).toBeLessThanOrEqual(Date.now());
        expect(instance).not.toHaveProperty('restore');
      }
    });

    it('include their full configuration, even passwords', async () => {
      const { config, expanded_config } = await named('on-1');
      const password = config?.['user.password'];
      expect(password).toMatch(/./);
      expect(expanded_config).toHaveProperty(['user.password'], password);
      const alone = Instance.parse(await read(subject().as('admin'), '/1.0/instances/on-1'));
      expect(alone.config).toHaveProperty(['user.password'], password);
    });

    it('are listed as paths without recursion, with ?project= if not the default', async () => {
      const paths = z
        .array(z.string())
        .parse(await read(subject().as('admin'), '/1.0/instances?all-projects=true'));
      expect(paths.toSorted()).toEqual(
        placed()
          .map(({ name, project }) => `/1.0/instances/${name}${project === 'web' ? '?project=web' : ''}`)
          .toSorted(),
      );
    });

    it('are scoped to the requested project, or else the default one', async () => {
      const projectsIn = async (query: string) =>
        (await listed(`/1.0/instances?recursion=1${query}`)).map(({ project }) => project);
      expect(await projectsIn('&project=web')).toEqual(['web']);
      expect(new Set(await projectsIn(''))).toEqual(new Set(['default']));
      if (subject().has('project-must-exist')) {
        expect(await outcomeOf(subject().as('admin'), '/1.0/instances?project=nothing')).toMatch(
          /^404 .*Project not found$/,
        );
      } else expect(await projectsIn('&project=nothing')).toEqual([]);
      expect(await outcomeOf(subject().as('admin'), `${ALL}&project=web`)).toBe(
        '400 Cannot specify a project when requesting all projects',
      );
    });

    it('match their list entry when fetched singly from any member', async () => {
      const { cluster, as } = subject();
      const inList = await named('on-1');
      for (const asked of cluster.memberNames) {
        const path = '/1.0/instances/on-1?project=default';
        expect(Instance.parse(await read(as('admin', asked), path))).toEqual(inList);
      }
      expect(await outcomeOf(as('admin'), '/1.0/instances/nobody')).toBe('404 Instance not found');
    });
  });
}
