import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { CommandLine } from '../../components/CommandLine.tsx';
import { accessAdvice } from '../../lib/access-notice.ts';

/** Lists the data that Rollcall's certificate cannot read, with the commands that give it read access. */
export function AccessNotice({ snapshot }: { snapshot: ClusterSnapshot }) {
  const advice = accessAdvice(snapshot);
  if (advice === null) return null;
  return (
    <div role="note" aria-label="Limited access" className="mt-1.5 flex flex-col gap-1 text-soft">
      <p>{advice.text}</p>
      {advice.steps.map((step) => (
        <CommandLine key={step.description} {...step} />
      ))}
    </div>
  );
}
