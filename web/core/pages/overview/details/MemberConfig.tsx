import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { MemberConfigKey } from '~wire/cluster-details.ts';
import type { ClusterIdentity } from '~wire/snapshot.ts';
import { memberConfigQuery } from '#web/core/api/cluster-details.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { Unknown } from '#web/core/components/FactList.tsx';
import { StackedTable } from '#web/core/components/StackedTable.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { commandFor } from '#web/lib/cli.ts';
import { Button } from '#web/ui/Button.tsx';
import { LongText } from '#web/ui/LongText.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

const TITLE = 'What a new member must provide';

const COLUMNS = [
  { head: 'Entity', width: 'w-32' },
  { head: 'Name', width: 'w-28' },
  { head: 'Key', width: 'w-36' },
  { head: 'Value' },
  { head: 'Description', width: 'w-80' },
];

type MemberConfigProps = { cluster: ClusterIdentity; nowMs: number };

/** Lists the cluster's `member_config`, which is requested only while this section is shown. */
export function MemberConfig({ cluster, nowMs }: MemberConfigProps) {
  const isPast = useAt() !== 'live';
  return (
    <section aria-label={TITLE} className="flex flex-col gap-2 border-t border-line py-3">
      <h3 className="px-5 font-semibold">{TITLE}</h3>
      {isPast ? (
        <Note>Rollcall does not store this list. Go back to live to see the current one.</Note>
      ) : (
        <>
          <CurrentKeys cluster={cluster.key} nowMs={nowMs} />
          <div className="flex flex-wrap gap-x-10 gap-y-2 px-5">
            <CommandLine
              description="Create a join token on a member, with the new member’s name"
              command={commandFor({ kind: 'add-member', member: 'NAME' }, cluster.product) ?? null}
            />
            {cluster.product === 'lxd' && (
              <CommandLine description="On MicroCloud, run this instead" command="sudo microcloud add" />
            )}
          </div>
        </>
      )}
    </section>
  );
}

const Note = ({ children }: { children: ReactNode }) => <p className="px-5 text-soft">{children}</p>;

function CurrentKeys({ cluster, nowMs }: { cluster: string; nowMs: number }) {
  const { data, error, isFetching, refetch } = useQuery(memberConfigQuery(cluster));
  const retry = (
    <Button look="link" onClick={() => void refetch()} className="underline underline-offset-3">
      {isFetching ? 'Trying again…' : 'Try again'}
    </Button>
  );
  if (error !== null)
    return (
      <Note>
        Failed to load: {error.message} {retry}
      </Note>
    );
  if (data === undefined) return <Note>Loading…</Note>;
  if (data.state !== 'ok')
    return (
      <Note>
        {data.state === 'refused'
          ? 'Rollcall’s certificate is not permitted to read this list'
          : 'Rollcall could not read this list from the cluster'}{' '}
        (<UntrustedText text={data.failure.message} />
        ). {retry}
      </Note>
    );
  const { enabled, server_name, member_config: keys, observedAtMs } = data;
  if (!enabled) return <Note>No member can join a standalone server until clustering is enabled.</Note>;
  return (
    <>
      <Note>
        {keys.length === 0
          ? 'Nothing: no storage pool or network has member-specific keys.'
          : keys.some(({ value }) => value !== '')
            ? 'Each member has its own values for these keys.'
            : 'Each member has its own values for these keys, which this server does not report.'}{' '}
        Read from <UntrustedText text={server_name} /> at <Timestamp atMs={observedAtMs} nowMs={nowMs} />.
      </Note>
      {keys.length > 0 && (
        <div className="border-y border-line">
          <StackedTable isDense label="Member-specific keys" columns={COLUMNS} rows={keys.map(rowOf)} />
        </div>
      )}
    </>
  );
}

const rowOf = ({ entity, name, key, value, description }: MemberConfigKey, index: number) => ({
  // Networks in different projects can have the same name.
  key: String(index),
  cells: [entity, name, key, value, description].map((text, column) =>
    text === '' ? (
      <Unknown key={column} />
    ) : (
      <LongText key={column} text={text} label={`Key ${index + 1}, ${COLUMNS[column]?.head}`} />
    ),
  ),
});
