import type { Grant } from '~wire/grant.ts';
import type { ActionsSettings } from '~wire/settings.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { describeGrant } from '#web/lib/access/certificate-labels.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { NameList } from './NameList.tsx';
import { Note, StatusLine } from './parts.tsx';

type ActionsRightsProps = { actions: ActionsSettings; hasLogin: boolean; nowMs: number };

/** Shows what the server allows the actions certificate to do, and who can use it. */
export function ActionsRights({ actions: { rights, withoutLogIn }, hasLogin, nowMs }: ActionsRightsProps) {
  return (
    <>
      {rights === null && (
        <StatusLine shape="unknown">Waiting for the server to report the rights.</StatusLine>
      )}
      {rights?.state === 'unreadable' && (
        <StatusLine shape="unknown">
          The rights could not be read
          <UntrustedText prefix=": " text={rights.reason} />
        </StatusLine>
      )}
      {rights?.state === 'read' && (
        <div>
          <p>
            <UntrustedText text={describeGrant(rights.grant).label} className="font-medium" />.{' '}
            <span className="text-soft">{explain(rights.grant, rights.permissions?.length ?? 0)}</span>
          </p>
          <NameList
            label="Entitlements of the actions certificate"
            mono
            names={(rights.permissions ?? []).map(
              ({ entitlement, entityType, url }) =>
                `${entitlement} on ${entityType === 'server' ? 'the server' : url}`,
            )}
          />
        </div>
      )}
      <Note>
        {hasLogin ? (
          'Login required: only operators can run actions.'
        ) : withoutLogIn ? (
          'No login required: anyone on this machine can run actions.'
        ) : (
          <>
            Login required: nobody can run actions until you <DocLink page="access">enable login</DocLink>.
          </>
        )}
        {rights !== null && (
          <>
            {' '}
            Checked <Timestamp atMs={rights.checkedAtMs} nowMs={nowMs} />.
          </>
        )}
      </Note>
    </>
  );
}

function explain({ kind, projects, scriptlet }: Grant, entitlements: number): string {
  if (kind === 'unrestricted') return 'It can change anything in the cluster.';
  if (kind === 'identity')
    return entitlements === 0 ? 'It has no entitlements.' : 'It has these entitlements:';
  if (scriptlet === true) return 'An authorization scriptlet decides what it can change.';
  return projects.length === 0
    ? 'It has no projects, so it cannot change instances or members.'
    : 'It can change the instances in these projects, but not members.';
}
