import { useState } from 'react';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { ChangePart } from '~wire/review.ts';
import { Button } from '#web/ui/Button.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type ChangeTextProps = { parts: readonly ChangePart[]; pathOf(instance: InstanceRef): string };

/** The text of a change, with a link to its instance. */
export function ChangeText({ parts, pathOf }: ChangeTextProps) {
  return parts.map(({ text, instance, difference, full }, index) => {
    if (full !== undefined) return <Differences key={full} short={text} full={full} />;
    return instance === undefined ? (
      <UntrustedText key={index} text={text} className={difference ? 'font-semibold' : ''} full />
    ) : (
      <TextLink key={index} to={pathOf(instance)} look="inline">
        <UntrustedText text={text} />
      </TextLink>
    );
  });
}

/** A print always has the full text. */
function Differences({ short, full }: { short: string; full: string }) {
  const [isExpanded, setExpanded] = useState(false);
  return (
    <>
      <UntrustedText text={isExpanded ? full : short} className="font-semibold print:hidden" full />
      <UntrustedText text={full} className="hidden font-semibold print:inline" full />{' '}
      <Button
        look="link"
        className="underline"
        aria-expanded={isExpanded}
        onClick={() => setExpanded(!isExpanded)}
      >
        {isExpanded ? 'Collapse' : 'Expand'}
        <span className="sr-only"> differences</span>
      </Button>
    </>
  );
}
