import { useEffect, useRef } from 'react';
import type { Enrollment } from '~wire/enrollment.ts';
import { Fact, FactList } from '#web/core/components/FactList.tsx';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { describeGrant } from '#web/lib/access/certificate-labels.ts';
import { Message } from '#web/ui/Message.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { OverviewRedirect } from './OverviewRedirect.tsx';
import { RestartInstructions } from './RestartInstructions.tsx';

const PRODUCTS = { lxd: 'LXD', incus: 'Incus' } as const;

/** Shows the result of an enrollment, the certificate's permissions and the next step. */
export function EnrollmentOutcome({ enrollment, endsDemo }: { enrollment: Enrollment; endsDemo: boolean }) {
  const { name, key, product, version, members, grant, mayRead, mayNotRead, mayChange, files } = enrollment;
  const heading = useRef<HTMLHeadingElement>(null);
  // Move focus to the heading, because the form that had focus was unmounted.
  useEffect(() => heading.current?.focus(), []);
  const grantDescription = describeGrant(grant);
  return (
    <section aria-label="Result" className="flex flex-col gap-5">
      <h2
        ref={heading}
        tabIndex={-1}
        className="flex items-center gap-2.5 text-lg font-semibold outline-none"
      >
        <StatusShape shape="online" className="size-4" />
        <span>
          <UntrustedText text={name} /> added: {PRODUCTS[product]} <UntrustedText text={version} />,{' '}
          {members === 1 ? 'one server' : `${members} members`}
        </span>
      </h2>
      <div className="rounded-md border border-line bg-surface">
        <FactList>
          <Fact label="Certificate">
            <UntrustedText text={grantDescription.label} className="font-medium" />
          </Fact>
          <Fact label="Can read">{mayRead.join(', ') || 'nothing'}</Fact>
          {mayNotRead.length > 0 && <Fact label="Cannot read">{mayNotRead.join(', ')}</Fact>}
          <Fact label="Can change">{mayChange.join(', ') || 'nothing'}</Fact>
          <Fact label="Files written">
            <ul>
              {files.map((file) => (
                <li key={file} className="font-mono text-sm break-all">
                  <UntrustedText text={file} full />
                </li>
              ))}
            </ul>
          </Fact>
        </FactList>
      </div>
      {[enrollment.warning, enrollment.better].map(
        (text) =>
          text !== null && (
            <p key={text} className="flex items-baseline gap-2">
              <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />
              <Message text={text} />
            </p>
          ),
      )}
      <div className="flex flex-col gap-2 rounded-md border border-line bg-surface px-5 py-3.5">
        {enrollment.restart === null ? (
          <OverviewRedirect cluster={key} stay={enrollment.warning !== null} endsDemo={endsDemo} />
        ) : (
          <RestartInstructions title="Restart Rollcall">
            <UntrustedText text={enrollment.restart} full className="break-words" /> Until then, Rollcall uses
            the previous configuration.
          </RestartInstructions>
        )}
      </div>
    </section>
  );
}
