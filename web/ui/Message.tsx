import { splitReferences } from '../lib/manual.ts';
import { DocLink } from './DocLink.tsx';
import { isolateOverrides } from './UntrustedText.tsx';

type MessageProps = { text: string | null | undefined; prefix?: string; className?: string };

/**
 * An error, refusal or remedy from the server. References to the manual become links, and the rest stays
 * text. Like `UntrustedText`, it is bidi-isolated and renders `prefix` only if there is a text.
 */
export function Message({ text, prefix = '', className }: MessageProps) {
  if (text === null || text === undefined || text === '') return null;
  return (
    <>
      {prefix}
      <bdi className={className}>
        {splitReferences(text).map((part, index) =>
          typeof part === 'string' ? (
            isolateOverrides(part)
          ) : (
            <DocLink key={index} page={part.target}>
              Manual: {part.title}
            </DocLink>
          ),
        )}
      </bdi>
    </>
  );
}
