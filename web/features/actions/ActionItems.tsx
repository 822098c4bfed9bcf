import { useQuery } from '@tanstack/react-query';
import { useParams } from 'react-router';
import { memberOfAction } from '~domain/activity/action.ts';
import { productName } from '~domain/members/member-status.ts';
import { actionsQuery } from '#web/core/api/cluster-actions.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import type { RowProps } from '#web/core/components/slots.tsx';
import { RelativeTime } from '#web/core/components/time/RelativeTime.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { runPieces } from '#web/lib/activity/action-run.ts';
import { Button } from '#web/ui/Button.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import {
  type Offer,
  type OfferContext,
  clusterOffers,
  groupOffers,
  instanceOffers,
  memberOffers,
} from './offers.ts';

export type MenuSubject = Exclude<RowProps, { kind: 'operation' | 'warning' }>;
type MenuItemsProps = { cluster: string; subject: MenuSubject; onSelect(offer: Offer): void };

export const ActionItems = (props: MenuItemsProps) => (
  <>
    <Offers {...props} />
    {props.subject.kind === 'member' && <LastRun member={props.subject.name} />}
    {props.subject.kind === 'cluster' && <ServerUiLink />}
  </>
);

function offersFor(subject: MenuSubject, context: OfferContext): readonly Offer[] {
  const { members, groups } = context.snapshot;
  if (subject.kind === 'cluster') return clusterOffers(context);
  if (subject.kind === 'instances') return instanceOffers(subject.selected, context, subject.all);
  return subject.kind === 'member'
    ? members.flatMap((each) => (each.server_name === subject.name ? memberOffers(each, context) : []))
    : groups.flatMap((each) => (each.name === subject.name ? groupOffers(each, context) : []));
}

/** Unavailable actions are listed as text with their reason. */
function Offers({ cluster, subject, onSelect }: MenuItemsProps) {
  const { view, verdict, nowMs } = useDashboard(cluster);
  const offers = offersFor(subject, { snapshot: view.snapshot, verdict, nowMs });
  return offers.map((offer, index) => {
    const { label, disabledReason } = offer;
    if (disabledReason === null) {
      return (
        <Button key={label} look="menu" onClick={() => onSelect(offer)}>
          {label} …
        </Button>
      );
    }
    // Actions that are unavailable for the same reason share one menu entry.
    const sameReason = offers.filter((each) => each.disabledReason === disabledReason);
    if (sameReason.at(-1) !== offers[index]) return null;
    return (
      <p key={label} className="px-2.5 py-1.5 text-soft">
        {sameReason.map((each) => each.label).join(', ')}
        <UntrustedText text={disabledReason} className="block text-sm text-faint" />
      </p>
    );
  });
}

/** The member's last action in the past day, with its error if it failed. */
function LastRun({ member }: { member: string }) {
  const { cluster = '' } = useParams();
  const nowMs = useNow('live');
  const { data } = useQuery({ ...actionsQuery(cluster), staleTime: 0 });
  // The stream reports an action that ends while the menu is open.
  const { actions: recent = [] } = useDashboard(cluster).view.snapshot;
  const last = [...recent, ...(data?.runs ?? [])].find(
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
