import { useQuery } from '@tanstack/react-query';
import { revisionsQuery } from '#web/core/api/notes.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { Markdown } from './Markdown.tsx';
import { PinnedTo } from './PinnedTo.tsx';

type RevisionsProps = { cluster: string; id: number; nowMs: number };

/** Lists a note's earlier revisions, newest first. */
export function Revisions({ cluster, id, nowMs }: RevisionsProps) {
  const { data, error } = useQuery(revisionsQuery(cluster, id));
  if (data === undefined) {
    return <p className="text-sm text-soft">{error === null ? 'Loading…' : error.message}</p>;
  }
  return (
    <ol aria-label="Earlier versions" className="flex flex-col gap-2 border-l-2 border-line pl-4">
      {data.slice(1).map((revision) => (
        <li key={revision.revision} className="text-soft">
          <p className="flex flex-wrap gap-x-3 text-sm text-faint">
            <Timestamp atMs={revision.editedAtMs} nowMs={nowMs} />
            {revision.author !== null && <UntrustedText text={revision.author} />}
            {revision.deleted ? (
              'deleted'
            ) : (
              <span>
                pinned to <PinnedTo pin={revision} nowMs={nowMs} />
              </span>
            )}
          </p>
          {!revision.deleted && <Markdown text={revision.text} />}
        </li>
      ))}
    </ol>
  );
}
