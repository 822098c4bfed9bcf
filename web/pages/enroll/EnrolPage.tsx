import { useMutation, useQuery } from '@tanstack/react-query';
import { type FormEvent, useRef, useState } from 'react';
import type { Enrollment } from '~wire/enrollment.ts';
import { ProxyFailure } from '../../api/client.ts';
import { enrollCluster, enrollmentOfferQuery } from '../../api/enrollment.ts';
import { CommandLine } from '../../components/CommandLine.tsx';
import { RESTRICTED_TOKEN, VIEWERS_GROUP, VIEWER_TOKEN } from '../../lib/read-only-certificate.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { Prose } from '../../ui/Prose.tsx';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import { EnrollmentOutcome } from './EnrollmentOutcome.tsx';

/** Enrolls a cluster with a trust token, which creates its configuration and certificates. */
export function EnrolPage() {
  usePageTitle('Add a cluster');
  const offer = useQuery(enrollmentOfferQuery());
  const [result, setResult] = useState<Enrollment | null>(null);
  if (offer.isPending) return <main aria-busy="true" />;
  if (offer.isError) return <EnrollmentUnavailable failure={offer.error} />;
  return (
    <main className="mx-auto flex w-full max-w-[46rem] flex-col gap-7 px-5 py-8 md:py-12">
      <header className="flex flex-col gap-2">
        <h1 className="text-verdict font-medium text-balance">Add a cluster</h1>
        <p className="text-soft">
          Rollcall creates a key and certificate, adds the certificate to the cluster’s trust store, and saves
          both next to{' '}
          <UntrustedText text={offer.data.configFile} full className="font-mono text-sm break-all" />.
        </p>
      </header>
      {result === null ? (
        <Steps onDone={setResult} />
      ) : (
        <EnrollmentOutcome enrolment={result} endsDemo={offer.data.endsDemo} />
      )}
    </main>
  );
}

function EnrollmentUnavailable({ failure }: { failure: Error }) {
  const remedy = failure instanceof ProxyFailure ? failure.remedy : null;
  return (
    <Prose title="Add clusters on the command line">
      <p>{failure.message}</p>
      {remedy !== null && <p>{remedy}</p>}
    </Prose>
  );
}

function Steps({ onDone }: { onDone(enrolment: Enrollment): void }) {
  return (
    <ol className="flex flex-col gap-7">
      <li className="flex flex-col gap-3">
        <h2 className="text-base font-semibold">1. Create a token on a cluster member</h2>
        <CommandLine
          description="LXD 5.21.3, 6.2 and later (full read-only access): create a viewer group once"
          command={VIEWERS_GROUP}
        />
        <CommandLine description="Then create a token for an identity in that group" command={VIEWER_TOKEN} />
        <CommandLine
          description="Older LXD (read-only, without instances; a metrics certificate can add their CPU and memory later)"
          command={RESTRICTED_TOKEN.lxd}
        />
        <CommandLine
          description="Incus (read-only; an authorization scriptlet can add instances and events later)"
          command={RESTRICTED_TOKEN.incus}
        />
      </li>
      <li className="flex flex-col gap-3">
        <h2 className="text-base font-semibold">2. Paste the token</h2>
        <TokenForm onDone={onDone} />
      </li>
    </ol>
  );
}

function TokenForm({ onDone }: { onDone(enrolment: Enrollment): void }) {
  const [token, setToken] = useState('');
  const [name, setName] = useState('');
  const field = useRef<HTMLTextAreaElement>(null);
  const { mutate, isPending, error } = useMutation({ ...enrollCluster(), onSuccess: onDone });
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    mutate(
      { token: token.trim(), name: name.trim() === '' ? null : name.trim() },
      { onError: () => field.current?.focus() },
    );
  };
  return (
    <form aria-label="Token" onSubmit={submit} className="flex flex-col gap-3">
      <label className="flex flex-col gap-1">
        <span className="text-sm text-faint">Trust token</span>
        <textarea
          ref={field}
          required
          rows={4}
          value={token}
          dir="ltr"
          autoComplete="off"
          autoCapitalize="off"
          spellCheck={false}
          aria-describedby="enrol-once"
          onChange={(event) => setToken(event.target.value)}
          className="w-full resize-y rounded-sm border border-control bg-surface px-2 py-1.5 font-mono text-sm break-all"
        />
      </label>
      <label className="flex flex-col gap-1">
        <span className="text-sm text-faint">Cluster name (defaults to lxd or incus)</span>
        <input
          type="text"
          value={name}
          autoComplete="off"
          spellCheck={false}
          onChange={(event) => setName(event.target.value)}
          placeholder="prod-eu"
          className="h-8 w-full max-w-72 rounded-sm border border-control bg-surface px-2 placeholder:text-faint"
        />
      </label>
      <div className="flex flex-wrap items-center gap-x-4 gap-y-2">
        <button
          type="submit"
          disabled={isPending || token.trim() === ''}
          className="h-8 rounded-sm border border-accent bg-accent-tint px-4 text-ink hover:bg-hover disabled:opacity-50"
        >
          {isPending ? 'Adding …' : 'Add cluster'}
        </button>
        <span id="enrol-once" className="text-sm text-faint">
          The token is single-use. It is sent only to this Rollcall server and is not stored.
        </span>
      </div>
      <div role="alert" className="empty:hidden">
        {error !== null && (
          <p className="rounded-sm border border-line border-l-4 border-l-(--glow) px-3 py-2 tone-offline">
            <span className="text-ink">
              <UntrustedText text={error.message} full className="break-words" />{' '}
              {error instanceof ProxyFailure && error.remedy !== null && (
                <UntrustedText text={error.remedy} full className="text-soft" />
              )}
            </span>
          </p>
        )}
      </div>
    </form>
  );
}
