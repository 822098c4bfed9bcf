import { afterAll, beforeAll } from 'vitest';

type CleanUp = () => Promise<void>;

/** Starts one fixture for the tests of a `describe` block. Its cleanups run in reverse order, also if it fails to start. */
export function useSharedFixture<Fixture>(
  start: (onFinished: (cleanUp: CleanUp) => void) => Promise<Fixture>,
): () => Fixture {
  const cleanUps: CleanUp[] = [];
  let fixture: Fixture;
  beforeAll(async () => {
    fixture = await start((cleanUp) => void cleanUps.unshift(cleanUp));
  });
  afterAll(async () => {
    for (const cleanUp of cleanUps) await cleanUp();
  });
  return () => fixture;
}
