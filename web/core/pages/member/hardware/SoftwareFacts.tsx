import { useQuery } from '@tanstack/react-query';
import { hasNoRoute, probeStatusOf } from '~domain/members/member-status.ts';
import type { ServerFacts } from '~wire/detail.ts';
import { detailQuery } from '#web/core/api/member-queries.ts';
import { Fact, FactList, TextFact, Unknown } from '#web/core/components/FactList.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { Collapsible } from '#web/ui/Collapsible.tsx';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { ApiExtensions } from './ApiExtensions.tsx';

const NOTICE = 'border-b border-line px-5 py-2.5 text-sm text-soft';

/** Shows the server environment that the member reports. */
export function SoftwareFacts() {
  const { cluster, member, at } = useMember();
  const query = useQuery(detailQuery(cluster, member.server_name, at));
  const server = query.data?.server;
  return (
    <Panel title="Server" count={server?.value === null ? '' : 'reported by the server'}>
      {server === undefined ? (
        <MemberQueryNote query={query} part={undefined} topic="state" />
      ) : (
        <>
          <StaleNotice hasData={server.value !== null} readAtMs={server.part.observedAtMs} />
          {server.value !== null && <Facts facts={server.value} />}
        </>
      )}
    </Panel>
  );
}

/** The probe fetches the server details, so they become stale as soon as the member stops responding. */
function StaleNotice({ hasData, readAtMs }: { hasData: boolean; readAtMs: number | null }) {
  const { member, view, nowMs } = useMember();
  const { state, word } = probeStatusOf(member.probe, view.snapshot, nowMs);
  if (state === 'answering') return null;
  if (hasNoRoute(member.probe) && member.status !== 'Offline' && hasData && readAtMs !== null)
    return (
      <p className={NOTICE}>
        Read through another member: <Timestamp atMs={readAtMs} nowMs={nowMs} />
      </p>
    );
  const reason = state === 'pending' && !hasData ? 'Not reported yet.' : `No current data: ${word}.`;
  return (
    <p className={NOTICE}>
      {reason}
      {hasData && ' This is the last known state.'}
    </p>
  );
}

const join = (parts: readonly (string | null)[], separator = ' '): string =>
  parts.filter((part) => part !== null && part !== '').join(separator);

function Facts({ facts }: { facts: ServerFacts }) {
  const { member } = useMember();
  const lts = facts.server_lts === true ? 'LTS' : facts.server_lts === false ? 'non-LTS' : null;
  const version = join([facts.server_version, lts]);
  const server =
    member.upgrade === 'waiting'
      ? `${facts.server}, a newer version than ${version}`
      : join([facts.server, version]);
  return (
    <>
      <FactList>
        <TextFact label="Server" text={server} />
        <TextFact label="Process" text={facts.server_pid === null ? null : `PID ${facts.server_pid}`} />
        <TextFact label="OS" text={join([facts.os_name, facts.os_version])} />
        <TextFact
          label="Kernel"
          text={join([facts.kernel, facts.kernel_version, facts.kernel_architecture])}
        />
        <TextFact label="Architectures" text={join(facts.architectures, ', ')} />
        <TextFact label="Instance driver" text={join([facts.driver, facts.driver_version])} />
        <TextFact label="Instance types" text={join(facts.instance_types, ', ')} />
        <TextFact label="Storage in use" text={join([facts.storage, facts.storage_version])} />
        <Fact label="Storage drivers">
          <Drivers drivers={facts.storage_supported_drivers} />
        </Fact>
        <TextFact label="Firewall" text={facts.firewall} />
        <TextFact label="Event mode" text={facts.server_event_mode} />
        <TextFact label="Project" text={facts.project} />
        <TextFact label="Addresses" text={join(facts.addresses, ', ')} />
        <TextFact label="API" text={join([facts.api_version, facts.api_status], ', ')} />
        <TextFact label="Authentication" text={join(facts.auth_methods, ', ')} />
        <Certificate fingerprint={facts.certificate_fingerprint} />
        <Features label="Kernel features" features={facts.kernel_features} />
        <Features label="LXC features" features={facts.lxc_features} />
      </FactList>
      <Collapsible title={`${facts.api_extensions.length} API extensions`}>
        <ApiExtensions extensions={facts.api_extensions} />
      </Collapsible>
    </>
  );
}

/** Lists the supported storage drivers and marks the remote ones. */
function Drivers({ drivers }: { drivers: ServerFacts['storage_supported_drivers'] }) {
  if (drivers.length === 0) return <Unknown />;
  return (
    <ul className="flex flex-wrap gap-x-3">
      {drivers.map(({ Name, Version, Remote }) => (
        <li key={Name}>
          <UntrustedText text={join([Name, Version])} />
          {Remote && <span className="text-faint"> remote</span>}
        </li>
      ))}
    </ul>
  );
}

/** All members present the same cluster certificate. */
function Certificate({ fingerprint }: { fingerprint: string }) {
  const { view, nowMs } = useMember();
  const { serverNotAfterMs } = view.snapshot.certificates;
  return (
    <Fact label="Certificate">
      {fingerprint === '' ? (
        <Unknown />
      ) : (
        <span className="flex flex-wrap items-center gap-x-3 gap-y-1">
          <UntrustedText text={fingerprint} className="min-w-0 font-mono text-xs break-all" />
          <CopyButton text={fingerprint} label="Copy fingerprint" />
        </span>
      )}
      {serverNotAfterMs !== null && (
        <span className="block text-soft">
          {serverNotAfterMs < nowMs ? 'expired ' : 'valid until '}
          <Timestamp atMs={serverNotAfterMs} nowMs={nowMs} />
        </span>
      )}
    </Fact>
  );
}

/** Shows how many features are supported, and expands to the full list. */
function Features({ label, features }: { label: string; features: Readonly<Record<string, string>> }) {
  const names = Object.keys(features).toSorted();
  if (names.length === 0) return null;
  const missing = names.filter((name) => features[name] !== 'true');
  return (
    <Fact label={label}>
      <details>
        <summary className="text-soft hover:text-ink">
          {names.length - missing.length} of {names.length}
        </summary>
        <ul className="flex flex-wrap gap-x-3 pt-1">
          {names.map((name) => (
            <li key={name} className={features[name] === 'true' ? '' : 'text-faint'}>
              {features[name] === 'true' ? '' : 'no '}
              <UntrustedText text={name} />
            </li>
          ))}
        </ul>
      </details>
    </Fact>
  );
}
