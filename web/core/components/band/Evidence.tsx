import type { ReactNode } from 'react';
import { DATABASE_KEY } from '~domain/problems/record.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import { explainingOutage } from '#web/lib/status/explaining-outage.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Message } from '#web/ui/Message.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { CommandLine } from '../CommandLine.tsx';
import { Sentence } from '../Sentence.tsx';
import type { ClusterDashboard } from '../useDashboard.ts';
import { HostCommands } from './HostCommands.tsx';
import { commandsFor } from './problem-commands.ts';

type EvidenceProps = { board: ClusterDashboard; item: BriefingItem; children?: ReactNode };

/** What Rollcall observed, and further commands. Its link sits at the end of the line above it. */
export function Evidence({ board: { view, verdict, nowMs }, item, children }: EvidenceProps) {
  const { snapshot, moment } = view;
  const { evidence, members, subjects, level, nextStep, problems } = item;
  const { commands, hosts, serverErrors } = commandsFor(
    { members, problems: moment === null ? problems : [] },
    snapshot,
    nowMs,
  );
  const advice = level === 'notice' && moment === null ? nextStep?.text : undefined;
  const pollErrors = [snapshot.parts.groups, ...Object.values(snapshot.rings)]
    .filter((part) => problems.includes(explainingOutage(part, snapshot) ?? ''))
    .flatMap(({ failure }) => failure?.message ?? []);
  const hasCommands = commands.length + hosts.length > 0;
  if (
    evidence.length + pollErrors.length === 0 &&
    !hasCommands &&
    advice === undefined &&
    children === undefined
  )
    return null;
  return (
    // Only its content takes the pointer, because the element overlaps the line above.
    <details className="pointer-events-none md:-mt-7">
      <summary className="pointer-events-auto w-fit cursor-pointer list-none leading-6 text-accent hover:underline md:ml-auto">
        {hasCommands ? 'Evidence and commands' : advice === undefined ? 'Evidence' : 'What to do'}
      </summary>
      <div className="pointer-events-auto flex flex-col gap-2 pt-2 text-soft">
        {evidence.map((text, index) => (
          // The text contains a duration, so as a key it would take the focus from a link inside it.
          <p key={index}>
            <Sentence text={text} members={members} subjects={subjects} />
          </p>
        ))}
        {serverErrors.map((text) => (
          <UntrustedText key={text} text={text} prefix="The server reported: " />
        ))}
        {advice !== undefined && <Message text={advice} />}
        {verdict.quorum.state === 'lost' && problems.includes(DATABASE_KEY) && (
          <p>
            Quorum returns once {verdict.quorum.needed} of {verdict.quorum.voters} voters are up. Only if they
            are permanently lost,{' '}
            {/* Only linked, because the commands are harmful while the missing voters can still return. */}
            <DocLink page="runbooks#recover-from-quorum-loss">recover the cluster</DocLink>.
          </p>
        )}
        {children}
        {hosts.map((each) => (
          <HostCommands key={each.cause} cluster={snapshot.cluster} diagnosis={each} />
        ))}
        <div className="flex flex-wrap gap-x-8 gap-y-2 text-ink *:max-w-full empty:hidden">
          {commands.map((each) => (
            <CommandLine key={`${each.description} ${each.command}`} {...each} />
          ))}
        </div>
        {[...new Set(pollErrors)].map((text) => (
          <p key={text} className="text-sm wrap-anywhere">
            <UntrustedText text={text} prefix="Request failed: " full />
          </p>
        ))}
      </div>
    </details>
  );
}
