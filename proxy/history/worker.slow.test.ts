import { makeScratch } from './testing/scratch.ts';
import { historyStoreTests } from './testing/store-suite.ts';
import { openInThread } from './worker.ts';

// Slow because each test starts a thread. sqlite.test.ts tests the store directly, and worker.test.ts checks
// that the thread gives the same results.
historyStoreTests('in a thread of its own', async () => {
  const place = await makeScratch();
  const store = openInThread(place.path('rollcall.db'));
  return {
    store,
    async dispose() {
      await store.close();
      await place.dispose();
    },
  };
});
