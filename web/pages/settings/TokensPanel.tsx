import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { DAY_MS } from '~domain/time.ts';
import { MAX_DISPLAY_NAME } from '~wire/display.ts';
import type { ClusterSettings } from '~wire/settings.ts';
import type { Token, CreateTokenResponse } from '~wire/token.ts';
import { createToken, revokeToken, tokensQuery } from '../../api/tokens.ts';
import { Timestamp } from '../../components/Timestamp.tsx';
import { RelativeTime } from '../../components/RelativeTime.tsx';
import { RevokeDialog } from '../../components/RevokeDialog.tsx';
import { Button } from '../../ui/Button.tsx';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Failure } from '../../ui/Failure.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { ClusterField, control, formValues } from './fields.tsx';

type TokensPanelProps = { clusters: readonly ClusterSettings[]; nowMs: number };

/** Creates, lists and revokes API tokens. */
export function TokensPanel({ clusters, nowMs }: TokensPanelProps) {
  const tokens = useQuery(tokensQuery());
  const createMutation = useMutation(createToken());
  const [revoking, setRevoking] = useState<Token | null>(null);
  const create = (form: HTMLFormElement): void => {
    const values = formValues(form);
    const cluster = values.get('cluster');
    const days = Number(values.get('days'));
    createMutation.mutate(
      {
        name: values.get('name') ?? '',
        role: values.get('role') === 'operator' ? 'operator' : 'viewer',
        clusters: cluster ? [cluster] : 'all',
        forMs: days === 0 ? null : days * DAY_MS,
      },
      { onSuccess: () => form.reset() },
    );
  };
  return (
    <Panel title="API tokens">
      <div className="flex flex-col gap-4 px-5 py-3">
        <p className="max-w-[44rem] text-soft">
          Clients such as Prometheus, curl and scripts authenticate by sending a token with each request.
        </p>
        <form
          className="flex flex-wrap items-end gap-x-4 gap-y-3"
          onSubmit={(event) => {
            event.preventDefault();
            create(event.currentTarget);
          }}
        >
          <label className="flex flex-col gap-1">
            Token name
            <input
              name="name"
              required
              maxLength={MAX_DISPLAY_NAME}
              placeholder="prometheus"
              autoComplete="off"
              className={`${control} w-48`}
            />
          </label>
          <label className="flex flex-col gap-1">
            Role
            <select name="role" className={control}>
              <option value="viewer">viewer (read-only)</option>
              <option value="operator">operator (read and write)</option>
            </select>
          </label>
          <label className="flex min-w-0 flex-col gap-1">
            Cluster
            <ClusterField clusters={clusters} />
          </label>
          <label className="flex flex-col gap-1">
            Expires{' '}
            <select name="days" className={control}>
              <option value="0">never</option>
              <option value="30">in 30 days</option>
              <option value="90">in 90 days</option>
              <option value="365">in 1 year</option>
            </select>
          </label>
          <Button type="submit" disabled={createMutation.isPending}>
            Create token
          </Button>
        </form>
        <Failure of={createMutation.error} />
        {createMutation.data !== undefined && (
          <CreatedToken created={createMutation.data} onDone={createMutation.reset} />
        )}
        {tokens.isError && <p className="text-soft">{tokens.error.message}</p>}
        {tokens.data?.length === 0 && <p className="text-soft">No tokens yet.</p>}
        {tokens.data !== undefined && tokens.data.length > 0 && (
          <ul aria-label="Tokens" className="border-t border-line">
            {tokens.data.map((token) => (
              <TokenRow key={token.id} token={token} nowMs={nowMs} onRevoke={() => setRevoking(token)} />
            ))}
          </ul>
        )}
      </div>
      {revoking !== null && (
        <RevokeDialog of={revoking} revoke={revokeToken()} onClose={() => setRevoking(null)}>
          Clients that use this token lose access immediately, and their open connections are closed.
        </RevokeDialog>
      )}
    </Panel>
  );
}

function CreatedToken({
  created: { token, secret },
  onDone,
}: {
  created: CreateTokenResponse;
  onDone(): void;
}) {
  return (
    <div
      role="group"
      aria-label="New token"
      className="flex flex-col items-start gap-3 border border-edge px-4 py-3"
    >
      <p role="alert">
        Token created for <UntrustedText text={token.name} />.{' '}
        <strong className="font-semibold text-attention">Copy it now. It will not be shown again.</strong>
      </p>
      <output className="font-mono text-sm break-all">{secret}</output>
      <div className="flex flex-wrap items-center gap-3">
        <CopyButton text={secret} label="Copy token" caption="Copy" />
        <Button look="small" onClick={onDone}>
          Done
        </Button>
      </div>
    </div>
  );
}

function TokenRow({ token, nowMs, onRevoke }: { token: Token; nowMs: number; onRevoke(): void }) {
  const { name, role, clusters, lastUsedAtMs, expiresAtMs } = token;
  return (
    <li className="flex flex-wrap items-baseline gap-x-6 border-b border-line py-2">
      <UntrustedText text={name} className="min-w-0 flex-1 basis-40 font-semibold break-words" />
      <span className="min-w-0 flex-1 basis-40 break-words text-soft">
        {role}, {clusters === 'all' ? 'all clusters' : <UntrustedText text={clusters.join(', ')} />}
      </span>
      <span className="flex-1 basis-40 text-soft">
        {lastUsedAtMs === null ? (
          'never used'
        ) : (
          <>
            last used <RelativeTime atMs={lastUsedAtMs} nowMs={nowMs} />
          </>
        )}
      </span>
      <span className="flex-1 basis-40 text-soft">
        {expiresAtMs === null ? (
          'never expires'
        ) : (
          <>
            {expiresAtMs <= nowMs ? 'expired' : 'expires'} <Timestamp atMs={expiresAtMs} nowMs={nowMs} />
          </>
        )}
      </span>
      <Button look="small" aria-label={`Revoke ${name}`} onClick={onRevoke}>
        Revoke
      </Button>
    </li>
  );
}
