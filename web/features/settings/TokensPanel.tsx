import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import type { ClusterSettings } from '~wire/settings.ts';
import type { Token, CreateTokenResponse } from '~wire/token.ts';
import { ClusterScope, LastUse } from '#web/core/components/access/DisplayList.tsx';
import { RevokeDialog } from '#web/core/components/access/RevokeDialog.tsx';
import { StackedTable } from '#web/core/components/StackedTable.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { Button } from '#web/ui/Button.tsx';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Failure } from '#web/ui/Failure.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { revokeToken, tokensQuery } from './api/tokens.ts';
import { CreateTokenDialog } from './CreateTokenDialog.tsx';
import { StatusLine } from './parts.tsx';

type TokensPanelProps = { clusters: readonly ClusterSettings[]; nowMs: number };

const COLUMNS = [
  { head: 'Name' },
  { head: 'Access' },
  { head: 'Created by' },
  { head: 'Last used' },
  { head: 'Expires' },
  { head: 'Actions', width: 'w-28', isAction: true },
];

/** Creates, lists and revokes API tokens. */
export function TokensPanel({ clusters, nowMs }: TokensPanelProps) {
  const { data: tokens, error } = useQuery(tokensQuery());
  const [isCreating, setCreating] = useState(false);
  const [created, setCreated] = useState<CreateTokenResponse | null>(null);
  const [revoking, setRevoking] = useState<Token | null>(null);
  const hideSecretOf = ({ id }: Token): void =>
    setCreated((shown) => (shown?.token.id === id ? null : shown));
  const rowOf = (token: Token) => ({
    key: token.id,
    cells: [
      <UntrustedText key="name" text={token.name} />,
      token.isSuspended ? (
        <StatusLine key="access" shape="attention">
          suspended: its creator has no access
        </StatusLine>
      ) : (
        <span key="access">
          {token.role}, <ClusterScope scope={token.clusters} clusters={clusters} />
        </span>
      ),
      token.madeBy === null ? 'command line' : <UntrustedText key="creator" text={token.madeBy} />,
      token.lastUsedAtMs === null ? 'never' : <LastUse key="used" atMs={token.lastUsedAtMs} nowMs={nowMs} />,
      <Expiry key="expiry" atMs={token.expiresAtMs} nowMs={nowMs} />,
      <Button
        key="revoke"
        look="small"
        aria-label={`Revoke ${token.name}`}
        onClick={() => setRevoking(token)}
      >
        Revoke
      </Button>,
    ],
  });
  return (
    <Panel
      title="API tokens"
      tools={
        <Button look="primary" onClick={() => setCreating(true)} className="ml-auto">
          New token
        </Button>
      }
    >
      {created !== null && <CreatedToken created={created} onDone={() => setCreated(null)} />}
      <Failure of={error} className="px-5 py-3" />
      {tokens?.length === 0 && (
        <EmptyState title="No tokens yet" action={<DocLink page="access#programs">About API tokens</DocLink>}>
          Clients such as Prometheus, curl and scripts authenticate by sending a token with each request.
        </EmptyState>
      )}
      {tokens !== undefined && tokens.length > 0 && (
        <StackedTable label="Tokens" columns={COLUMNS} rows={tokens.map(rowOf)} />
      )}
      {isCreating && (
        <CreateTokenDialog clusters={clusters} onCreated={setCreated} onClose={() => setCreating(false)} />
      )}
      {revoking !== null && (
        <RevokeDialog
          of={revoking}
          revoke={{ ...revokeToken(), onSuccess: hideSecretOf }}
          onClose={() => setRevoking(null)}
        >
          Clients that use this token lose access immediately, and their open connections are closed.
        </RevokeDialog>
      )}
    </Panel>
  );
}

function Expiry({ atMs, nowMs }: { atMs: number | null; nowMs: number }) {
  if (atMs === null) return <>never</>;
  const time = <Timestamp atMs={atMs} nowMs={nowMs} />;
  return atMs > nowMs ? time : <StatusLine shape="attention">expired {time}</StatusLine>;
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
      className="flex flex-col gap-2 border-b border-line bg-accent-tint px-5 py-3"
    >
      <p role="alert">
        Token created for <UntrustedText text={token.name} />.{' '}
        <strong className="font-semibold">Copy it now. It will not be shown again.</strong>
      </p>
      <div className="flex flex-wrap items-center gap-x-3 gap-y-2">
        <output className="font-mono text-sm break-all">{secret}</output>
        <CopyButton text={secret} label="Copy token" caption="Copy" />
        <Button look="small" onClick={onDone} className="bg-surface">
          Done
        </Button>
      </div>
    </div>
  );
}
