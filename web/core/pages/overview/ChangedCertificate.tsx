import { changedCertificate } from '~domain/access/trust.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { shellQuote } from '~domain/text/shell.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import type { OtherCertificate } from '~wire/trust.ts';
import { useInvocation } from '#web/core/api/installation.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { Panel } from '#web/ui/Panel.tsx';

/**
 * Shown when the cluster's certificate does not match the pinned one. Lists both fingerprints and the steps
 * to accept the new certificate.
 */
export function ChangedCertificate({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const changed = changedCertificate(snapshot);
  if (changed === null) return null;
  const { pin } = snapshot.trust;
  return (
    <Panel
      title="Certificate changed"
      count={`presented by ${changed.by.length} of ${Math.max(changed.by.length, snapshot.members.length)}`}
      className="shrink-0"
    >
      <div className="grid gap-x-10 gap-y-4 px-5 py-3.5 xl:grid-cols-2">
        <dl className="flex flex-col gap-2.5">
          <Fingerprint label="Presented now" of={changed.fingerprint} />
          {pin !== null && <Fingerprint label="Pinned" of={pin} />}
          <Since changed={changed} nowMs={nowMs} />
        </dl>
        <Steps snapshot={snapshot} fingerprint={changed.fingerprint} />
      </div>
    </Panel>
  );
}

function Fingerprint({ label, of }: { label: string; of: string }) {
  return (
    <div>
      <dt className="text-sm text-faint">{label}, SHA-256</dt>
      <dd className="font-mono text-sm break-all">{of}</dd>
    </div>
  );
}

function Since({ changed: { sinceMs }, nowMs }: { changed: OtherCertificate; nowMs: number }) {
  return (
    <div>
      <dt className="text-sm text-faint">First seen</dt>
      <dd>
        <Timestamp atMs={sinceMs} nowMs={nowMs} />
        <span className="text-soft"> ({formatDuration(Math.max(0, nowMs - sinceMs))} ago)</span>
      </dd>
    </div>
  );
}

function Steps({ snapshot, fingerprint }: { snapshot: ClusterSnapshot; fingerprint: string }) {
  const { key, product } = snapshot.cluster;
  const rollcall = useInvocation();
  const name = shellQuote(key);
  const client = product === 'incus' ? 'incus' : 'lxc';
  return (
    <ol className="flex list-decimal flex-col gap-2.5 pl-5 marker:text-faint">
      <li>
        <CommandLine
          description="On the server, show the certificate fingerprint"
          command={`${client} info | grep certificate_fingerprint`}
        />
      </li>
      <li>
        <p>
          Check that it matches the presented fingerprint and that your team made the change. If not, another
          server is responding in place of yours. Do not accept the certificate, and investigate.
        </p>
      </li>
      <li>
        <CommandLine
          description="If both are true, accept it on the Rollcall host"
          command={name === null ? null : `${rollcall} enroll --accept ${fingerprint} --name ${name}`}
        />
      </li>
    </ol>
  );
}
