import { type ReactNode, lazy, useState } from 'react';
import { type ListedNotice, listNotices, topicOfNotice } from '~domain/briefing/notices.ts';
import type { Digest } from '~wire/digest.ts';
import type { DigestProps } from '#web/core/components/slots.tsx';
import { Button } from '#web/ui/Button.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { DigestLines, LabeledLine } from './DigestLines.tsx';

const Notice = lazy(async () => ({
  default: (await import('#web/core/components/band/Problems.tsx')).Notice,
}));

const MAX_SHOWN = 6;

type Looks = Omit<Digest['worthALook'], 'more'> & { notices: ListedNotice[] };

/** The notices of `board` replace those of the digest, which are a few seconds older. */
export function collectLooks(digest: Digest | undefined, board: DigestProps['board']): Looks {
  const { lines = [], more = [], count = 0, notes = [] } = digest?.worthALook ?? {};
  const all = [...lines, ...more];
  if (board === undefined) return { notices: [], lines: all, count, notes };
  const notices = listNotices(board.briefing, board.view.snapshot);
  const others = all.filter(({ problem }) => problem === undefined);
  return {
    notices,
    lines: others,
    count: count - all.length + others.length + notices.length,
    // An empty digest has the note "Nothing needs a look", which a newer notice would contradict.
    notes: count === 0 && notices.length > 0 ? [] : notes,
  };
}

type WorthALookProps = {
  digest: Digest | undefined;
  board: DigestProps['board'];
  nameOf: DigestProps['nameOf'];
};

export function WorthALook({ digest, board, nameOf }: WorthALookProps): ReactNode {
  const [showsAll, setShowsAll] = useState(false);
  const { notices, lines, count, notes } = collectLooks(digest, board);
  // The button would take the room of one line.
  const hasMore = count > MAX_SHOWN + 1;
  const max = showsAll || !hasMore ? Infinity : MAX_SHOWN;
  const section = { lines: lines.slice(0, Math.max(0, max - notices.length)), notes };
  return (
    <>
      <DigestLines
        section={section}
        labelOf={({ topic }) => topic}
        nameOf={nameOf}
        before={
          board &&
          notices.slice(0, max).map(({ item, code }) => (
            <Suspense key={item.key}>
              <LabeledLine label={topicOfNotice(code)}>
                <Notice board={board} item={item} />
              </LabeledLine>
            </Suspense>
          ))
        }
        after={
          hasMore && (
            <Button
              look="link"
              aria-expanded={showsAll}
              onClick={() => setShowsAll(!showsAll)}
              className="col-start-2 min-h-6 justify-self-start"
            >
              {showsAll ? 'Show fewer' : `Show ${notices.length + lines.length - MAX_SHOWN} more`}
            </Button>
          )
        }
      />
      {count > 0 && <p className="mt-auto text-faint">None of these changes the status or sends an alert.</p>}
    </>
  );
}
