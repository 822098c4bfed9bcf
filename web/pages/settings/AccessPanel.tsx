import { Link } from 'react-router';
import { formatDuration } from '~domain/duration.ts';
import type { AccessSettings, LoginSettings } from '~wire/settings.ts';
import { shortFingerprint } from '~domain/trust.ts';
import { Fact, FactList } from '../../components/FactList.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { CertificateValidity } from '../../components/CertificateValidity.tsx';
import { formatCount } from '../../lib/units.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { Panel } from '../../ui/Panel.tsx';
import { usePaths } from '../../url/paths.ts';
import { NameList } from './NameList.tsx';

type AccessPanelProps = { access: AccessSettings; nowMs: number };

/** Shows the authentication, network and TLS configuration. */
export function AccessPanel({ access, nowMs }: AccessPanelProps) {
  const { logIn, listen, loopback, publicUrl, trustedProxies, tls, hosts } = access;
  const paths = usePaths();
  return (
    <Panel title="Access">
      <FactList>
        <Fact label="Authentication">
          {logIn === null ? <OpenAccessNote loopback={loopback} /> : <LoginMethodList logIn={logIn} />}
        </Fact>
        {logIn !== null && (
          <Fact label="Session timeout">
            {formatDuration(logIn.sessions.idleMs)} idle, {formatDuration(logIn.sessions.longestMs)} maximum
          </Fact>
        )}
        <Fact label="Display links">
          {logIn === null ? (
            'not needed because login is disabled'
          ) : (
            <Link to={paths.wallHelp} className="text-accent underline underline-offset-3">
              Manage display links
            </Link>
          )}
        </Fact>
        <Fact label="Audit log">
          <Link to={paths.audit} className="text-accent underline underline-offset-3">
            View audit log
          </Link>
        </Fact>
        <Fact label="Listens on">
          <UntrustedText text={listen} className="font-mono text-sm break-all" />,{' '}
          {loopback ? 'reachable only from this machine' : 'reachable from other machines'}
        </Fact>
        <Fact label="TLS certificate">
          {tls === null ? (
            <p>none (http)</p>
          ) : (
            <>
              <p className="flex flex-wrap items-center gap-x-3 gap-y-1">
                <span className="font-mono text-sm" title={tls.fingerprint}>
                  {shortFingerprint(tls.fingerprint)}…
                </span>
                <CopyButton text={tls.fingerprint} label="Copy fingerprint of Rollcall’s certificate" />
              </p>
              <CertificateValidity notAfterMs={tls.notAfterMs} nowMs={nowMs} />
              {tls.names.length === 0 ? (
                <p>no host names</p>
              ) : (
                <NameList names={tls.names} label="Certificate host names" />
              )}
            </>
          )}
        </Fact>
        <Fact label="Public URL">
          {publicUrl === null ? 'not set' : <UntrustedText text={publicUrl} className="break-all" />}
        </Fact>
        <Fact label="Trusted proxies">
          {trustedProxies.length === 0 ? (
            'none: X-Forwarded-* headers are ignored'
          ) : (
            <NameList names={trustedProxies} label="Trusted proxies" mono />
          )}
        </Fact>
        <Fact label="Host names">
          <p>IP addresses and localhost{hosts.length > 0 && ', and'}</p>
          <NameList names={hosts} label="Hosts" />
        </Fact>
      </FactList>
    </Panel>
  );
}

function OpenAccessNote({ loopback }: { loopback: boolean }) {
  return (
    <p className="flex items-baseline gap-2">
      {!loopback && <StatusShape shape="attention" className="size-3.5 translate-y-0.5" />}
      {loopback
        ? 'None. Anyone on this machine has operator access.'
        : 'None. Anyone who can reach this address has operator access. Set "access" in the configuration, or listen on the loopback address.'}
    </p>
  );
}

function LoginMethodList({ logIn: { accounts, provider, header } }: { logIn: LoginSettings }) {
  const total = accounts.operator + accounts.viewer;
  return (
    <ul className="flex flex-col gap-1">
      {total > 0 && (
        <li>
          Password: {pluralize(accounts.operator, 'operator')}, {pluralize(accounts.viewer, 'viewer')}
        </li>
      )}
      {provider !== null && (
        <li className="break-words">
          Single sign-on: <UntrustedText text={provider.label} /> at{' '}
          <UntrustedText text={provider.host} className="font-mono text-sm" />
        </li>
      )}
      {header !== null && (
        <li className="break-words">
          Reverse proxy: header <UntrustedText text={header.name} className="font-mono text-sm" />, from
          <NameList names={header.from} label="Proxies trusted to authenticate users" mono />
        </li>
      )}
    </ul>
  );
}

const pluralize = (count: number, noun: string): string =>
  `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;
