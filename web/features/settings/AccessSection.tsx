import { formatDuration } from '~domain/text/duration.ts';
import type { AccessSettings, LoginSettings } from '~wire/settings.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { expiryWarning } from '#web/lib/access/certificate-labels.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { ButtonLink } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { NameList } from './NameList.tsx';
import { Fingerprint, Setting, SettingList } from './parts.tsx';
import type { SectionProps } from './sections.ts';

/** Shows the authentication, network and TLS configuration. */
export function AccessSection({ settings: { access }, nowMs }: SectionProps) {
  const paths = usePaths();
  return (
    <div className="grid items-start gap-5 xl:grid-cols-2">
      <Panel title="Login">
        {access.logIn === null ? (
          <EmptyState
            title="Login is disabled"
            action={
              <ButtonLink look="primary" to={paths.docs('access')}>
                Set up login
              </ButtonLink>
            }
          >
            {access.loopback
              ? 'Anyone on this machine has operator access.'
              : 'Anyone who can reach this address has operator access. Enable login, or listen on the loopback address.'}
          </EmptyState>
        ) : (
          <LoginMethods logIn={access.logIn} />
        )}
      </Panel>
      <Panel title="Network">
        <Network access={access} nowMs={nowMs} />
      </Panel>
    </div>
  );
}

function LoginMethods({ logIn: { accounts, provider, header, sessions } }: { logIn: LoginSettings }) {
  return (
    <SettingList>
      <Setting label="Passwords">
        {accounts.operator + accounts.viewer === 0 ? (
          <Off page="access" what="passwords" />
        ) : (
          `${pluralize(accounts.operator, 'operator')}, ${pluralize(accounts.viewer, 'viewer')}`
        )}
      </Setting>
      <Setting label="Single sign-on">
        {provider === null ? (
          <Off page="access#single-sign-on-openid-connect" what="single sign-on" />
        ) : (
          <>
            <UntrustedText text={provider.label} /> at{' '}
            <UntrustedText text={provider.host} className="font-mono text-sm" />
          </>
        )}
      </Setting>
      <Setting label="Reverse proxy">
        {header === null ? (
          <Off page="access#trusted-header-authentication" what="a trusted header" />
        ) : (
          <>
            Header <UntrustedText text={header.name} className="font-mono text-sm" />, from
            <NameList names={header.from} label="Proxies trusted to authenticate users" mono />
          </>
        )}
      </Setting>
      <Setting label="Session timeout">
        {formatDuration(sessions.idleMs)} idle, {formatDuration(sessions.longestMs)} maximum
      </Setting>
    </SettingList>
  );
}

function Network({ access, nowMs }: { access: AccessSettings; nowMs: number }) {
  const { listen, loopback, publicUrl, trustedProxies, tls, hosts } = access;
  return (
    <SettingList>
      <Setting
        label="Listens on"
        hint={loopback ? 'Reachable only from this machine' : 'Reachable from other machines'}
      >
        <UntrustedText text={listen} className="font-mono text-sm" />
      </Setting>
      <Setting label="HTTPS">
        {tls === null ? (
          <Off page="configuration#https" what="HTTPS" />
        ) : (
          <>
            <Fingerprint value={tls.fingerprint} of="Rollcall’s certificate" />
            <CertificateValidity notAfterMs={tls.notAfterMs} nowMs={nowMs} />
            {tls.names.length === 0 ? (
              <p>No host names</p>
            ) : (
              <NameList names={tls.names} label="Certificate host names" />
            )}
          </>
        )}
      </Setting>
      <Setting label="Public URL">
        {publicUrl === null ? <span className="text-soft">Not set</span> : <UntrustedText text={publicUrl} />}
      </Setting>
      <Setting label="Trusted proxies">
        {trustedProxies.length === 0 ? (
          <span className="text-soft">None. X-Forwarded-* headers are ignored.</span>
        ) : (
          <NameList names={trustedProxies} label="Trusted proxies" mono />
        )}
      </Setting>
      <Setting label="Host names">
        <p>IP addresses and localhost{hosts.length > 0 && ', and'}</p>
        <NameList names={hosts} label="Hosts" />
      </Setting>
    </SettingList>
  );
}

const Off = ({ page, what }: { page: string; what: string }) => (
  <span className="text-soft">
    Off. <DocLink page={page}>Set up {what}</DocLink>
  </span>
);

const pluralize = (count: number, noun: string): string =>
  `${formatCount(count)} ${noun}${count === 1 ? '' : 's'}`;

/** A certificate's expiry date, with a warning if it is near or has passed. */
function CertificateValidity({ notAfterMs, nowMs }: { notAfterMs: number | null; nowMs: number }) {
  const warning = expiryWarning(notAfterMs, nowMs);
  if (notAfterMs === null) return <p className="text-soft">Expiry date unknown.</p>;
  return (
    <p className="flex items-baseline gap-2">
      {warning !== null && <StatusShape shape="attention" className="size-3.5 shrink-0 translate-y-0.5" />}
      <span>
        Valid until <Timestamp atMs={notAfterMs} nowMs={nowMs} />
        {warning !== null && ` (${warning})`}
      </span>
    </p>
  );
}
