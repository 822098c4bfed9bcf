import { clip } from '../lib/foreign.ts';

/** More than fits on any line. The member page shows the full text. */
const LINE_CHARACTERS = 300;

type ForeignProps = {
  text: string | null;
  /** A prefix, such as a separator, that is rendered only if the text is not empty. */
  after?: string;
  className?: string;
  whole?: boolean;
};

/**
 * Renders text from a cluster. The text is bidi-isolated, so that it cannot reorder its surroundings, and
 * truncated unless `full` is set.
 */
export function Foreign({ text, after = '', className, whole = false }: ForeignProps) {
  if (text === null || text === '') return null;
  return (
    <>
      {after}
      <bdi className={className}>{whole ? text : clip(text, LINE_CHARACTERS)}</bdi>
    </>
  );
}
