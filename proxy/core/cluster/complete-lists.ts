/** Keeps previews and maintenance gates from taking an incomplete list for an empty member. */

import { z } from 'zod';
import { parseEnvelope } from '../lxd/envelope.ts';
import { networkPath } from '../lxd/read/availability.ts';
import { instancePath } from '../lxd/read/instances.ts';
import { mayBeCutShort, withOmitted } from '../lxd/read/omissions.ts';
import { projectPath } from '../lxd/read/projects.ts';
import { responseListOf, text } from '../lxd/read/read.ts';
import { err } from '../util/result.ts';
import type { ActionCalls } from './calls.ts';
import type { MemberDetails } from './state/member-details.ts';

/** The actions certificate may see far fewer objects than the polls do. */
const MAX_CHECKS = 10;

const Names = responseListOf(z.object({ name: z.string(), project: text('default') }));

type Polled = Pick<MemberDetails, 'instances' | 'placementSettings'>;
type Named = { name: string; project?: string };
type Collection = { known(polled: Polled): readonly Named[]; pathOf(item: Named): string };

const COLLECTIONS: Partial<Record<string, Collection>> = {
  '/1.0/instances?recursion=1&all-projects=true': {
    known: ({ instances }) => instances.lastKnown(),
    pathOf: ({ name, project = 'default' }) => instancePath({ name, project }),
  },
  '/1.0/projects?recursion=1': {
    known: ({ placementSettings }) => placementSettings()?.projects ?? [],
    pathOf: projectPath,
  },
  '/1.0/networks?recursion=1': {
    known: ({ placementSettings }) => placementSettings()?.networks ?? [],
    pathOf: ({ name }) => networkPath(name),
  },
};

/** Makes a slow list fail if it lacks an object that the polls know and that may still exist. */
export const withCompleteLists = (calls: ActionCalls, polled: Polled): ActionCalls => ({
  ...calls,
  async get(path, member) {
    const collection = COLLECTIONS[path];
    const known = collection?.known(polled) ?? [];
    const response = await calls.get(path, member);
    if (collection === undefined || !response.ok || !mayBeCutShort(response.value)) return response;
    const names = parseEnvelope(response.value.body.toString('utf8'), response.value.status, Names, path);
    if (!names.ok) return response;
    const { pathOf } = collection;
    const listed = new Set(names.value.map(pathOf));
    const omitted = known.filter((each) => !listed.has(pathOf(each))).slice(0, MAX_CHECKS);
    const client = { get: (_origin: string, own: string) => calls.get(own, member) };
    const remaining = await withOmitted(
      client,
      '',
      { listed: [], known: omitted, pathOf },
      { deadlineMs: 0 },
    );
    return remaining.length === 0
      ? response
      : err({ kind: 'blocked', message: `GET ${path}: the server was too slow to return the whole list` });
  },
});
