/** Loads the changes and events of a range. The lists are capped, but they still yield complete totals. */

import { shapeOf } from '#core/domain/members/member-status.ts';
import type { RangeHistory } from '#core/domain/summary/summary.ts';
import type { HistoryReader } from '#core/history/history.ts';
import { stopIfAborted, unwrap } from '#core/history/read/store-reads.ts';
import type { OccurrenceDigest, Page, StoreResult } from '#core/history/store.ts';
import type { Range } from '#core/http/request/range.ts';
import { ChangeKind, type RecordedChange } from '#core/wire/change.ts';

/** A longer list would be slow to export and too long to read. */
const MAX_ITEMS = 20_000;
const PAGE_ITEMS = 1000;

/** The summary takes these from the status history, or ignores them. */
const UNCOUNTED_KINDS: ReadonlySet<ChangeKind> = new Set([
  'answering',
  'message',
  'part',
  'leader',
  'verdict',
]);
const COUNTED_KINDS = ChangeKind.options.filter((kind) => !UNCOUNTED_KINDS.has(kind));

function isCounted({ kind, before, after }: RecordedChange): boolean {
  return (
    kind !== 'status' || [before, after].some((status) => status !== null && shapeOf(status) === 'evacuated')
  );
}

type Lists = Required<Pick<RangeHistory, 'changes' | 'occurrences' | 'unlisted'>> & {
  cut: boolean;
  hasAllChanges: boolean;
};

/**
 * Returns the newest `MAX_ITEMS` changes and events, oldest first. Of the older ones, it loads the rare
 * kinds that a summary describes and lets the store count the rest. Without `listsEvents`, the store also counts the
 * routine ones among the newest events, which gives the same summary. Call within `catchStoreErrors`.
 */
export async function readLists(
  history: HistoryReader,
  range: Range,
  listsEvents: boolean,
  signal?: AbortSignal,
): Promise<Lists> {
  const query = { ...range, limit: PAGE_ITEMS };
  const pages =
    <T>(read: PageReader<T>): PageReader<T> =>
    (cursor) => {
      stopIfAborted(signal);
      return read(cursor);
    };
  const changes = await readNewest(pages((cursor) => history.changes({ ...query, cursor })));
  const olderChanges = await readRest(
    changes.next,
    isCounted,
    pages((cursor) => history.changes({ ...query, cursor, kinds: COUNTED_KINDS })),
  );
  const listed = listsEvents
    ? await readNewest(pages((cursor) => history.occurrences({ ...query, cursor })))
    : undefined;
  stopIfAborted(signal);
  const rest =
    listed?.next === null
      ? NO_EVENTS
      : await unwrap(
          history.digestOccurrences({ ...range, cursor: listed?.next, limit: listsEvents ? 0 : MAX_ITEMS }),
        );
  return {
    changes: [...changes.items, ...olderChanges].toReversed(),
    occurrences: [...(listed?.items ?? []), ...rest.items].toReversed(),
    unlisted: rest.counts,
    cut: changes.next !== null || listed?.next !== null,
    hasAllChanges: changes.next === null,
  };
}

const NO_EVENTS: OccurrenceDigest = { items: [], counts: [], unreadable: [] };

type PageReader<T> = (cursor: string | undefined) => StoreResult<Page<T>>;

async function readNewest<T>(readPage: PageReader<T>): Promise<Page<T>> {
  const items: T[] = [];
  let next: string | null = null;
  do {
    const page: Page<T> = await unwrap(readPage(next ?? undefined));
    items.push(...page.items);
    next = page.next;
  } while (next !== null && items.length < MAX_ITEMS);
  return { items, next };
}

async function readRest<T>(
  cursor: string | null,
  matches: (item: T) => boolean,
  readPage: PageReader<T>,
): Promise<T[]> {
  const items: T[] = [];
  for (let next = cursor; next !== null;) {
    const page: Page<T> = await unwrap(readPage(next));
    items.push(...page.items.filter(matches));
    next = page.next;
  }
  return items;
}
