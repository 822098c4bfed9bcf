import { useMutation, useQuery } from '@tanstack/react-query';
import { type FormEvent, useEffect, useRef, useState } from 'react';
import type { Enrollment } from '~wire/enrollment.ts';
import { ProxyFailure } from '#web/core/api/client.ts';
import { suspendLoginRedirect } from '#web/core/api/session.ts';
import { Alert } from '#web/core/components/Alert.tsx';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { RESTRICTED_TOKEN, VIEWERS_GROUP, VIEWER_TOKEN } from '#web/lib/access/read-only-certificate.ts';
import { Button } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Field, Input, Textarea } from '#web/ui/Field.tsx';
import { Message } from '#web/ui/Message.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { Prose } from '#web/ui/Prose.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { enrollCluster, enrollmentOfferQuery } from './api/enrollment.ts';
import { EnrollmentOutcome } from './EnrollmentOutcome.tsx';

/** Enrolls a cluster with a trust token, which creates its configuration and certificates. */
export function EnrollPage() {
  usePageTitle('Add a cluster');
  const offer = useQuery(enrollmentOfferQuery());
  const [result, setResult] = useState<Enrollment | null>(null);
  if (offer.isPending) return <main aria-busy="true" />;
  if (offer.isError) return <EnrollmentUnavailable failure={offer.error} />;
  return (
    <main className="mx-auto flex w-full max-w-[52rem] flex-col gap-5 px-3 py-5 md:px-6 md:py-7">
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
        <EnrollmentOutcome enrollment={result} endsDemo={offer.data.endsDemo} />
      )}
    </main>
  );
}

function EnrollmentUnavailable({ failure }: { failure: Error }) {
  const remedy = failure instanceof ProxyFailure ? failure.remedy : null;
  return (
    <Prose title="Add clusters on the command line">
      <p>
        <Message text={failure.message} />
      </p>
      {remedy !== null && (
        <p>
          <Message text={remedy} />
        </p>
      )}
      <p>
        <DocLink page="enrollment">How to add a cluster</DocLink>
      </p>
    </Prose>
  );
}

const SERVERS = [
  {
    name: 'LXD 5.21.3, 6.2 and later',
    access: 'Reads everything',
    commands: [
      { description: 'Create a viewer group once', command: VIEWERS_GROUP },
      { description: 'Create a token for an identity in that group', command: VIEWER_TOKEN },
    ],
  },
  {
    name: 'Older LXD',
    access: 'No instances. A metrics certificate can add their CPU and memory later.',
    commands: [{ description: 'Create a restricted LXD token', command: RESTRICTED_TOKEN.lxd }],
  },
  {
    name: 'Incus',
    access: 'An authorization scriptlet can add instances and events later.',
    commands: [{ description: 'Create a restricted Incus token', command: RESTRICTED_TOKEN.incus }],
  },
];

function Steps({ onDone }: { onDone(enrollment: Enrollment): void }) {
  return (
    <>
      <Panel
        title="1. Create a read-only token on a cluster member"
        tools={
          <p className="text-sm md:ml-auto">
            <DocLink page="enrollment#which-token">Which token?</DocLink>
          </p>
        }
      >
        <ul className="divide-y divide-line">
          {SERVERS.map(({ name, access, commands }) => (
            <li key={name} className="grid gap-x-6 gap-y-2 px-5 py-3 md:grid-cols-[14rem_minmax(0,1fr)]">
              <div>
                <h3 className="font-medium">{name}</h3>
                <p className="text-sm text-soft">{access}</p>
              </div>
              <div className="flex min-w-0 flex-col gap-2">
                {commands.map((step) => (
                  <CommandLine key={step.command} {...step} />
                ))}
              </div>
            </li>
          ))}
        </ul>
      </Panel>
      <Panel title="2. Paste the token">
        <TokenForm onDone={onDone} />
      </Panel>
    </>
  );
}

function TokenForm({ onDone }: { onDone(enrollment: Enrollment): void }) {
  const [token, setToken] = useState('');
  const [name, setName] = useState('');
  const field = useRef<HTMLTextAreaElement>(null);
  const { mutate, isPending, error } = useMutation({ ...enrollCluster(), onSuccess: onDone });
  // The reload can enable the login and end the stream before the result is rendered.
  useEffect(() => (isPending ? suspendLoginRedirect() : undefined), [isPending]);
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    mutate(
      { token: token.trim(), name: name.trim() === '' ? null : name.trim() },
      { onError: () => field.current?.focus() },
    );
  };
  return (
    <form aria-label="Token" onSubmit={submit} className="flex flex-col gap-3 px-5 py-4">
      <Field
        label="Trust token"
        hint="The token is single-use. It is sent only to this Rollcall server and is not stored."
      >
        {(control) => (
          <Textarea
            {...control}
            ref={field}
            required
            rows={3}
            value={token}
            dir="ltr"
            autoComplete="off"
            autoCapitalize="off"
            spellCheck={false}
            onChange={(event) => setToken(event.target.value)}
            className="resize-y font-mono text-sm break-all"
          />
        )}
      </Field>
      {error !== null && (
        <Alert>
          <Message text={error.message} />{' '}
          {error instanceof ProxyFailure && <Message text={error.remedy} className="text-soft" />}
        </Alert>
      )}
      <div className="flex flex-wrap items-end justify-between gap-3">
        <Field label="Cluster name (defaults to lxd or incus)" className="w-72">
          {(control) => (
            <Input
              {...control}
              value={name}
              spellCheck={false}
              onChange={(event) => setName(event.target.value)}
              placeholder="prod-eu"
            />
          )}
        </Field>
        <Button type="submit" look="primary" disabled={isPending || token.trim() === ''}>
          {isPending ? 'Adding …' : 'Add cluster'}
        </Button>
      </div>
    </form>
  );
}
