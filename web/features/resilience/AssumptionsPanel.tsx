import { formatPreciseDuration } from '~domain/text/duration.ts';
import type { Healing } from '~features/resilience/wire/resilience.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Message } from '#web/ui/Message.tsx';

const SOURCES = {
  server: 'Read from the server.',
  configuration: 'Taken from Rollcall’s configuration, not confirmed by the server.',
  observed: 'The cluster has healed a member in the last 30 days. Rollcall cannot read the setting.',
  version: 'This server does not support healing.',
} as const;

function describeHealing({ state, thresholdMs }: Healing): string {
  if (state === 'unknown')
    return 'Rollcall cannot read the server’s setting. Expand a row to see both outcomes.';
  if (state === 'off') return 'Instances stay down until their member returns or you move them.';
  const delay = thresholdMs === null ? '' : ` after ${formatPreciseDuration(thresholdMs)}`;
  return `The cluster moves eligible instances off a failed member${delay}.`;
}

export function AssumptionsPanel({ healing, limits }: { healing: Healing; limits: readonly string[] }) {
  return (
    <>
      <div className="flex flex-col gap-1 px-5 py-3">
        <h2 className="font-medium">Healing is {healing.state}</h2>
        <p className="text-sm text-soft">
          {describeHealing(healing)} {healing.source !== null && SOURCES[healing.source]}{' '}
          <DocLink page="resilience#healing">
            {healing.state === 'unknown' ? 'Set it in the configuration' : 'About healing'}
          </DocLink>
        </p>
      </div>
      {limits.length > 0 && (
        <div className="flex flex-col gap-1 border-t border-line px-5 py-3">
          <h2 className="font-medium">Limits of the prediction</h2>
          <ul className="flex list-disc flex-col gap-1 pl-4 text-sm text-soft marker:text-faint">
            {limits.map((limit) => (
              <li key={limit}>
                <Message text={limit} />
              </li>
            ))}
          </ul>
        </div>
      )}
    </>
  );
}
