import { IGNORE_KEY, ignoreWarning, ignoredCodes } from '~domain/instances/instance-ignore.ts';
import type { Instance } from '~wire/instance.ts';
import { Fact } from '#web/core/components/FactList.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** Shows the checks that `user.rollcall.ignore` turns off, and warns of entries that have no effect. */
export function IgnoreFact({ instance: { ignore } }: { instance: Instance }) {
  if (ignore === undefined) return null;
  const warning = ignoreWarning(ignore);
  return (
    <Fact label="Ignored checks">
      {ignoredCodes(ignore).join(', ') || <span className="text-soft">none</span>}
      <span className="block text-sm text-faint">Set by {IGNORE_KEY} on the instance or a profile.</span>
      {warning !== null && (
        <span role="note" aria-label="Warning" className="mt-1 flex items-start gap-1.5 text-sm">
          <StatusShape shape="attention" className="mt-[3px] size-3 shrink-0" />
          <UntrustedText text={warning} full className="min-w-0" />
        </span>
      )}
    </Fact>
  );
}
