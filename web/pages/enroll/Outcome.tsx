import { type ReactNode, useEffect, useRef } from 'react';
import type { Enrolment } from '~wire/enrolment.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { grantTold } from '../../lib/certificate-words.ts';
import { Foreign } from '../../ui/Foreign.tsx';
import { StartAgain } from './StartAgain.tsx';
import { WayToBoard } from './WayToBoard.tsx';

const PRODUCTS = { lxd: 'LXD', incus: 'Incus' } as const;

/** Shows the result of an enrollment, the certificate's permissions and the next step. */
export function Outcome({ enrolment, endsDemo }: { enrolment: Enrolment; endsDemo: boolean }) {
  const { name, key, product, version, members, grant, mayRead, mayNotRead, mayChange, files } = enrolment;
  const heading = useRef<HTMLHeadingElement>(null);
  // Move focus to the heading, because the form that had focus was unmounted.
  useEffect(() => heading.current?.focus(), []);
  const told = grantTold(grant);
  return (
    <section aria-label="Result" className="flex flex-col gap-5">
      <h2
        ref={heading}
        tabIndex={-1}
        className="flex items-center gap-2.5 text-lg font-semibold outline-none"
      >
        <StatusShape shape="online" className="size-4" />
        <span>
          <Foreign text={name} /> added: {PRODUCTS[product]} <Foreign text={version} />,{' '}
          {members === 1 ? 'one server' : `${members} members`}
        </span>
      </h2>
      <dl className="grid grid-cols-[7.5rem_minmax(0,1fr)] gap-x-4 gap-y-2">
        <Row label="Certificate">
          <Foreign text={told.word} className="font-medium" />
        </Row>
        <Row label="Can read">{mayRead.join(', ') || 'nothing'}</Row>
        {mayNotRead.length > 0 && <Row label="Cannot read">{mayNotRead.join(', ')}</Row>}
        <Row label="Can change">{mayChange.join(', ') || 'nothing'}</Row>
        <Row label="Files written">
          <ul>
            {files.map((file) => (
              <li key={file} className="font-mono text-sm break-all">
                <Foreign text={file} whole />
              </li>
            ))}
          </ul>
        </Row>
      </dl>
      {[enrolment.warning, enrolment.better].map(
        (text) =>
          text !== null && (
            <p key={text} className="flex items-baseline gap-2">
              <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />
              <Foreign text={text} whole />
            </p>
          ),
      )}
      <div className="flex flex-col gap-2 rounded-md border border-line bg-surface px-5 py-3.5">
        {enrolment.restart === null ? (
          <WayToBoard cluster={key} stay={enrolment.warning !== null} endsDemo={endsDemo} />
        ) : (
          <StartAgain title="Restart Rollcall">
            <Foreign text={enrolment.restart} whole className="break-words" /> Until then, Rollcall uses the
            previous configuration.
          </StartAgain>
        )}
      </div>
    </section>
  );
}

function Row({ label, children }: { label: string; children: ReactNode }) {
  return (
    <>
      <dt className="text-faint">{label}</dt>
      <dd>{children}</dd>
    </>
  );
}
