import type { ResilienceFinding } from '~features/resilience/wire/resilience.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { Sentence } from '#web/core/components/Sentence.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Message } from '#web/ui/Message.tsx';
import { Panel } from '#web/ui/Panel.tsx';

export function FindingsPanel({ findings }: { findings: readonly ResilienceFinding[] }) {
  return (
    <Panel
      title="Findings"
      count={String(findings.length)}
      tools={<p className="ml-auto text-sm text-faint">Advice, not part of the verdict</p>}
    >
      {findings.length === 0 ? (
        <EmptyState title="No findings" action={<DocLink page="resilience">What Rollcall checks</DocLink>}>
          The available data shows no risk in voter placement, capacity, versions or pool growth.
        </EmptyState>
      ) : (
        <ul className="divide-y divide-line">
          {findings.map(({ code, members, text, fix, command }) => (
            <li key={`${code} ${text}`} className="flex gap-2.5 px-5 py-3">
              <StatusShape shape="attention" className="mt-[3px] size-3.5" />
              <div className="flex min-w-0 flex-col gap-1">
                <p className="font-medium">
                  <Sentence text={text} members={members} />
                </p>
                <p className="text-sm text-soft">
                  <Message prefix="Fix: " text={fix} />
                </p>
                {command !== null && <CommandLine description="Command" command={command} />}
              </div>
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}
