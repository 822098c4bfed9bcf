import { describe, expect, it } from 'vitest';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Failure, FailureKind } from '#core/wire/snapshot.ts';
import type { LxdClient } from '../client.ts';
import { onlyGets } from '../testing/only-gets.ts';
import { fetchProjects, inProject, readAllProjects } from './projects.ts';
import type { Fetched } from './read.ts';

const ORIGIN = 'https://node-1:8443';
const OPTIONS = { deadlineMs: 1000 };

/** A client stub that returns these projects. */
const listing = (projects: string[] | null): LxdClient =>
  onlyGets(async () =>
    ok({
      status: 200,
      contentType: 'application/json',
      etag: null,
      date: null,
      body: Buffer.from(JSON.stringify({ type: 'sync', metadata: projects })),
      ms: 25,
    }),
  );
const fails = (kind: FailureKind) => err<Failure>({ kind, message: kind });
const heard = (value: string[]): Result<Fetched<string[]>, Failure> => ok({ value, origin: ORIGIN, ms: 10 });

describe('visible projects', () => {
  it('are decoded from their URLs', async () => {
    const answer = await fetchProjects(
      listing(['/1.0/projects/default', '/1.0/projects/a%20b']),
      ORIGIN,
      OPTIONS,
    );
    expect(answer).toMatchObject({ value: { value: ['default', 'a b'] } });
  });

  it.each([[[]], [null]])('are reported as forbidden if the list is empty (%j)', async (none) => {
    expect(await fetchProjects(listing(none), ORIGIN, OPTIONS)).toMatchObject({
      error: { kind: 'forbidden' },
    });
  });

  it('are URL-encoded in queries', () => {
    expect(inProject('a&b')).toBe('project=a%26b');
    expect(inProject(null)).toBe('all-projects=true');
  });
});

describe('readAllProjects', () => {
  const read = (client: LxdClient, answers: Record<string, Result<Fetched<string[]>, Failure>>) => {
    const asked: (string | null)[] = [];
    const answer = readAllProjects(client, ORIGIN, OPTIONS, async (project) => {
      asked.push(project);
      return answers[project ?? 'all'] ?? fails('not-found');
    });
    return answer.then((result) => ({ result, asked }));
  };

  it('uses one all-projects request if permitted', async () => {
    const { result, asked } = await read(listing([]), { all: heard(['web']) });
    expect(result).toMatchObject({ value: { value: ['web'], ms: 10 } });
    expect(asked).toEqual([null]);
  });

  it('falls back to one request per project, and sums the durations', async () => {
    const client = listing(['/1.0/projects/default', '/1.0/projects/shop']);
    for (const refusal of ['forbidden', 'lxd-error'] as const) {
      const answers = { all: fails(refusal), default: heard(['web']), shop: heard(['db']) };
      const { result, asked } = await read(client, answers);
      expect(result).toMatchObject({ value: { value: ['web', 'db'], ms: 45 } });
      expect(asked).toEqual([null, 'default', 'shop']);
    }
  });

  it('reports the projects beyond the request limit as left out', async () => {
    const client = listing(Array.from({ length: 201 }, (_, index) => `/1.0/projects/p${index}`));
    const { result } = await read(client, { all: fails('forbidden'), p0: heard(['web']) });
    expect(result).toMatchObject({ value: { value: ['web'], leftOut: { kind: 'forbidden' } } });
  });

  it('accepts an empty list only if a project is visible', async () => {
    const none = { all: heard([]) };
    expect((await read(listing(['/1.0/projects/default']), none)).result).toMatchObject({
      value: { value: [] },
    });
    expect((await read(listing([]), none)).result).toMatchObject({ error: { kind: 'forbidden' } });
  });

  it('fails if no project is visible', async () => {
    const { result } = await read(listing([]), { all: fails('forbidden') });
    expect(result).toMatchObject({
      error: { message: 'the client certificate has no access to any project' },
    });
  });

  it('skips a project that was deleted during the read', async () => {
    const client = listing(['/1.0/projects/default', '/1.0/projects/gone', '/1.0/projects/shop']);
    const answers = { all: fails('forbidden'), default: heard(['web']), shop: heard(['db']) };
    expect((await read(client, answers)).result).toMatchObject({ value: { value: ['web', 'db'] } });
  });

  it('fails if a project is unreadable, or with the original error if none is found', async () => {
    const client = listing(['/1.0/projects/default', '/1.0/projects/shop']);
    const answers = { all: fails('forbidden'), default: heard(['web']), shop: fails('timeout') };
    expect((await read(client, answers)).result).toMatchObject({ error: { kind: 'timeout' } });
    expect((await read(client, { all: fails('lxd-error') })).result).toMatchObject({
      error: { kind: 'lxd-error' },
    });
  });
});
