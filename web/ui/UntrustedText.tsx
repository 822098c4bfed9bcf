import { clip } from '../lib/untrusted-text.ts';

/**
 * Text is truncated to this length, which is more than fits on one line. The member page shows the full text.
 */
const MAX_LENGTH = 300;

type UntrustedTextProps = {
  text: string | null;
  /** A prefix, such as a separator, that is rendered only if the text is not empty. */
  prefix?: string;
  className?: string;
  full?: boolean;
};

/**
 * Renders text from a cluster. The text is bidi-isolated, so that it cannot reorder its surroundings, and
 * truncated unless `full` is set.
 */
export function UntrustedText({ text, prefix = '', className, full = false }: UntrustedTextProps) {
  if (text === null || text === '') return null;
  return (
    <>
      {prefix}
      <bdi className={className}>{full ? text : clip(text, MAX_LENGTH)}</bdi>
    </>
  );
}
