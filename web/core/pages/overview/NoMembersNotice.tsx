import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { Verdict } from '~wire/verdict.ts';
import { useInvocation } from '#web/core/api/installation.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** Replaces the overview when there are no members to show, and explains why. */
export function NoMembersNotice({ snapshot, verdict }: { snapshot: ClusterSnapshot; verdict: Verdict }) {
  const rollcall = useInvocation();
  const failure = snapshot.parts.members.failure ?? snapshot.parts.server.failure;
  const code = verdict.reasons[0]?.code;
  return (
    <div className="flex max-w-[44rem] flex-col gap-2 px-5 text-soft">
      <p>{explain(verdict)}</p>
      {failure !== null && (
        <p>
          Error:{' '}
          <span className="font-mono text-sm">
            <UntrustedText text={failure.message} />
          </span>
        </p>
      )}
      {code !== 'waiting' && code !== 'not-clustered' && (
        <>
          <CommandLine
            description="To find the cause, run on the Rollcall host"
            command={`${rollcall} doctor`}
          />
          <p>
            <DocLink page="troubleshooting">Troubleshooting</DocLink>
          </p>
        </>
      )}
    </div>
  );
}

function explain({ reasons }: Verdict): string {
  switch (reasons[0]?.code) {
    case 'waiting':
      return 'This takes a moment after startup.';
    case 'not-clustered':
      return 'The server was not clustered, and no member data was recorded for it at this time.';
    case 'not-trusted':
      return "Add Rollcall's certificate to the server's trust store. A restricted certificate with no projects is enough for read access.";
    case 'certificate-mismatch':
      return 'Rollcall sends no requests to a server that does not present the pinned certificate.';
    default:
      return 'No data since Rollcall started. Retrying automatically.';
  }
}
