import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';
import { memberOfAction } from '~domain/activity/action.ts';
import { productName } from '~domain/members/member-status.ts';
import { actionsQuery } from '../../core/api/cluster-actions.ts';
import { useNow } from '../../core/api/live-context.tsx';
import { useCanAct } from '../../core/api/useCanAct.ts';
import { RelativeTime } from '../../core/components/time/RelativeTime.tsx';
import { useDashboard } from '../../core/components/useDashboard.ts';
import { runPieces } from '../../lib/activity/action-run.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { ActionsMenu } from './ActionsMenu.tsx';
import { clusterOffers, groupOffers, memberOffers } from './offers.ts';

/**
 * The actions menu for a member. It is hidden if the user may not start actions, and the member's Commands
 * panel explains why.
 */
export function MemberActions({ member: name, inRow = false }: { member: string; inRow?: boolean }) {
  const { cluster = '' } = useParams();
  if (!useCanAct(cluster)) return null;
  const menu = (
    <ActionsMenu
      about={name}
      small={inRow}
      getOffers={(context) => {
        const member = context.snapshot.members.find(({ server_name }) => server_name === name);
        return member === undefined ? [] : memberOffers(member, context);
      }}
      footer={<LastRun member={name} />}
    />
  );
  // The menu button stays at the visible end of the row when the table scrolls sideways. Clicks outside the
  // button reach the row's link.
  return inRow ? (
    <td role="cell" className="pointer-events-none absolute inset-0 flex justify-end">
      <div className="pointer-events-auto sticky right-0 mt-1.5 pr-1 h-6 max-md:mt-7 rounded-sm bg-surface min-[88rem]:bg-transparent">
        {menu}
      </div>
    </td>
  ) : (
    menu
  );
}

/** The member's last action in the past day, with its error if it failed. */
function LastRun({ member }: { member: string }) {
  const { cluster = '' } = useParams();
  const nowMs = useNow('live');
  const { data } = useQuery({ ...actionsQuery(cluster), staleTime: 0 });
  const last = data?.runs.find(
    ({ action, endedAtMs }) => endedAtMs !== null && memberOfAction(action) === member,
  );
  if (last === undefined || last.endedAtMs === null) return null;
  return (
    <p className="border-t border-line px-2.5 py-1.5 text-sm break-words text-soft">
      {runPieces(last).map(({ text, name }, index) =>
        name ? <UntrustedText key={index} text={text} /> : text,
      )}{' '}
      <RelativeTime atMs={last.endedAtMs} nowMs={nowMs} focusable={false} />
      {last.message !== null && (
        <>
          : <UntrustedText text={last.message} full />
        </>
      )}
    </p>
  );
}

export function ClusterActions() {
  const { cluster = '' } = useParams();
  return (
    useCanAct(cluster) && (
      <ActionsMenu about="the cluster" getOffers={clusterOffers} footer={<ServerUiLink />} />
    )
  );
}

/** Links to the server's own web UI, for tasks that Rollcall does not cover. */
function ServerUiLink() {
  const { cluster = '' } = useParams();
  const { cluster: identity, members } = useDashboard(cluster).view.snapshot;
  const url = members.find(({ server_name }) => server_name === identity.answeringMember)?.url ?? '';
  if (!url.startsWith('https://')) return null;
  return (
    <a
      href={`${url}/ui/`}
      target="_blank"
      rel="noreferrer"
      className="block rounded-sm border-t border-line px-2.5 py-1.5 hover:bg-hover"
    >
      Open the {productName(identity)} UI
      <span className="block text-sm text-faint">Instances, networks and storage, if the UI is enabled</span>
    </a>
  );
}

export function GroupActions({ group: name }: { group: string }) {
  const { cluster = '' } = useParams();
  if (!useCanAct(cluster)) return null;
  return (
    <ActionsMenu
      about={name}
      small
      getOffers={(context) => {
        const group = context.snapshot.groups.find((each) => each.name === name);
        return group === undefined ? [] : groupOffers(group, context);
      }}
    />
  );
}
