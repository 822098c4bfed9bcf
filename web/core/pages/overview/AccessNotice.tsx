import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { useInvocation } from '#web/core/api/installation.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { accessAdvice } from '#web/lib/access/access-notice.ts';
import { Button } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Popover } from '#web/ui/Popover.tsx';

const POPOVER_ID = 'read-access';

/** Lists the data that Rollcall's certificate cannot read, with the commands that give it read access. */
export function AccessNotice({ snapshot }: { snapshot: ClusterSnapshot }) {
  const advice = accessAdvice(snapshot, useInvocation());
  if (advice === null) return null;
  return (
    <dd className="pt-1 text-sm text-soft">
      <div role="note" aria-label="Limited access">
        {advice.text}{' '}
        {advice.steps.length === 0 ? (
          <DocLink page="enrollment">Learn more</DocLink>
        ) : (
          <>
            <Button look="link" popoverTarget={POPOVER_ID} className="underline underline-offset-3">
              Get read access
            </Button>
            <Popover
              id={POPOVER_ID}
              label="Get read access"
              align="end"
              // On a phone, its button ends the page and has no room beside it, so it opens above the bottom bar.
              className="w-xl [position-try-fallbacks:flip-block]! max-md:inset-[auto_1rem_var(--bottom-bar)_auto]! max-md:[position-area:none]!"
            >
              <div className="flex flex-col gap-3 p-2.5">
                {advice.steps.map((step) => (
                  <CommandLine key={step.description} {...step} />
                ))}
                <DocLink page="enrollment">Certificates and their permissions</DocLink>
              </div>
            </Popover>
          </>
        )}
      </div>
    </dd>
  );
}
