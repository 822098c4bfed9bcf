import type { ReactNode } from 'react';
import type { DigestPart } from '~wire/digest.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { isolateOverrides } from '#web/ui/UntrustedText.tsx';

/** A sentence from the proxy, with its links. */
export function Parts({ parts }: { parts: readonly DigestPart[] }): ReactNode {
  return parts.map(({ text, path, isStrong }, index) => {
    const words = isolateOverrides(keepUnits(text));
    const content = isStrong ? <strong className="font-semibold">{words}</strong> : words;
    return (
      <bdi key={index} dir="ltr">
        {path === undefined ? (
          content
        ) : (
          <TextLink to={path} look="inline" className="decoration-current/40">
            {content}
          </TextLink>
        )}
      </bdi>
    );
  });
}
