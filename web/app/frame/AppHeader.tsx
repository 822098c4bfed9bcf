import { useQuery } from '@tanstack/react-query';
import { Link, useParams } from 'react-router';
import { isFresh } from '~domain/freshness.ts';
import { lookOfCluster, worstLook } from '~domain/verdict/look.ts';
import { useConnection, useNow, useViewer } from '#web/core/api/live-context.tsx';
import { clusterQuery, clustersQuery } from '#web/core/api/queries.ts';
import { useLevelIcon } from '#web/core/components/frame/useLevelIcon.ts';
import { useCoversAll } from '#web/core/components/frame/useNavItems.ts';
import { useIncidentCluster } from '#web/core/components/incidents/useIncidentCluster.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useCluster } from '#web/core/components/useCluster.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { pageAssessment, pageSummary } from '#web/lib/status/page-assessment.ts';
import { Button } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Popover } from '#web/ui/Popover.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { ClusterMenu } from './ClusterMenu.tsx';
import { ConnectionNote } from './ConnectionNote.tsx';
import { DisplaySwitches } from './DisplaySwitches.tsx';
import { HeaderMenu } from './Menu.tsx';
import { SessionItems } from './SessionItems.tsx';

/** Shows the current cluster, its live status and the age of the data. */
export function AppHeader() {
  const paths = usePaths();
  const nowMs = useNow('live');
  const at = useAt();
  const connection = useConnection();
  const proxyLost = connection.state === 'lost';
  const isBehind = connection.state === 'live' && connection.isBehind === true;
  const key = useCluster();
  const incidentCluster = useIncidentCluster();
  // While an incident loads, or if its cluster has been removed, the current cluster is a different one.
  const showsCluster = key !== undefined && (incidentCluster === null || incidentCluster === key);
  // The stream updates the full view only for the page's own cluster. Other clusters use the summary list.
  const pageCluster = useParams().cluster === key ? (key ?? '') : '';
  // Reads data that the stream or a loader has cached. The header sends no requests.
  const { data: list } = useQuery({ ...clustersQuery(), enabled: false });
  const { data: view } = useQuery({ ...clusterQuery(pageCluster), enabled: false });
  const { data: historicalView } = useQuery({ ...clusterQuery(pageCluster, at), enabled: false });
  const clusters = (list?.clusters ?? []).map((summary) =>
    pageSummary(summary, list?.nowMs ?? 0, nowMs, proxyLost),
  );
  const coversAll = useCoversAll();
  const listed = clusters.find((summary) => summary.key === key);
  const snapshot = view?.snapshot;
  const name = (snapshot ?? historicalView?.snapshot)?.cluster.name ?? listed?.name;
  const demo = snapshot?.cluster.demo ?? clusters.some((summary) => summary.demo);
  const assessment = view && pageAssessment(view, nowMs, proxyLost);
  const status = assessment ? { level: assessment.verdict.level, problems: assessment.briefing } : listed;
  const look = status && lookOfCluster(status);
  const isAboutOneCluster = pageCluster !== '' || incidentCluster === key;
  useLevelIcon((isAboutOneCluster ? look : worstLook(clusters)) ?? 'ok', 'header');
  const membersPart = snapshot?.parts.members;
  const listIsFresh =
    snapshot === undefined || membersPart === undefined || isFresh(membersPart, snapshot, nowMs);
  const isOld = isBehind || (!listIsFresh && status?.level === 'unknown');
  const freshness = isOld ? 'old' : listIsFresh ? 'live' : 'probes';
  // A phone has room for one state, and a warning about the data matters more than the cluster's level.
  const isLive = at === 'live' && connection.state === 'live' && freshness !== 'old';
  return (
    <header className="sticky top-0 z-20 flex h-12 shrink-0 items-center gap-2 border-b border-line bg-surface px-3 whitespace-nowrap md:gap-4 md:px-6">
      <Link
        to={paths.home}
        className="flex min-h-6 min-w-6 shrink-0 items-center gap-2 rounded-sm font-semibold tracking-tight"
      >
        <Logo />
        <span className={showsCluster ? 'max-sm:sr-only' : ''}>Rollcall</span>
      </Link>
      {showsCluster && name !== undefined && (
        <div className="flex min-w-0 items-center gap-1 max-sm:-ml-1.5 md:gap-2">
          <span aria-hidden="true" className="text-edge max-sm:hidden">
            /
          </span>
          <ClusterMenu
            current={coversAll ? null : key}
            name={coversAll ? 'All clusters' : name}
            clusters={clusters}
          />
          {look !== undefined && !coversAll && (
            <span
              className={`flex shrink-0 items-center gap-1.5 text-sm text-soft md:min-w-20 ${isLive ? 'max-[22rem]:sr-only' : 'max-sm:sr-only'}`}
            >
              {at !== 'live' && 'now '}
              <StatusShape shape={LEVEL_STYLES[look].shape} />
              {LEVEL_STYLES[look].label}
            </span>
          )}
        </div>
      )}
      {demo && (
        <p className="flex shrink-0 items-center gap-2 text-sm text-soft">
          <strong className="rounded-sm border border-accent px-1.5 text-xs leading-5 font-semibold tracking-wide text-accent">
            DEMO
          </strong>
          <span className="max-xl:sr-only min-[96rem]:max-[110rem]:sr-only">
            simulated cluster with sample data
          </span>
          <TextLink to={paths.enroll} className="max-md:hidden">
            Add your own
          </TextLink>
        </p>
      )}
      <HeaderMenu />
      <div className="ml-auto flex shrink-0 items-center gap-1.5 md:gap-2">
        <ConnectionNote
          observedAtMs={
            at !== 'live'
              ? at
              : pageCluster === ''
                ? (list?.nowMs ?? null)
                : (membersPart?.observedAtMs ?? null)
          }
          freshness={at === 'live' ? freshness : 'past'}
          isStandalone={listed?.standalone === true}
          nowMs={nowMs}
        />
        {/* These buttons have no click handler: `Keyboard` handles them through `data-shortcut`. */}
        <Button
          look="tool"
          data-shortcut="moment"
          title="View this page at an earlier time (g m)"
          className="max-md:hidden"
        >
          <Icon name="clock" className="size-3.5" />
          <span className="sr-only">Go to time</span>
        </Button>
        <Button
          look="tool"
          data-shortcut="palette"
          aria-keyshortcuts="Control+K Meta+K"
          title="Ctrl+K. Press ? for all shortcuts"
          // Until the scripts have loaded, the button is disabled and the time of the data needs its room.
          className="max-[23rem]:disabled:hidden"
        >
          <Icon name="search" className="size-3.5" />
          <span className="max-md:sr-only">Find</span>
        </Button>
        <UserMenu />
      </div>
    </header>
  );
}

function Logo() {
  return (
    <svg aria-hidden="true" viewBox="0 0 16 16" className="size-5">
      <rect width="16" height="16" rx="3.5" className="fill-ink" />
      <g className="fill-surface">
        <circle cx="4.4" cy="4.6" r="1.4" />
        <rect x="7" y="3.9" width="5.6" height="1.4" rx=".7" />
        <circle cx="4.4" cy="8" r="1.4" />
        <rect x="7" y="7.3" width="5.6" height="1.4" rx=".7" />
        <circle cx="4.4" cy="11.4" r=".95" className="fill-none stroke-surface" strokeWidth=".9" />
        <rect x="7" y="10.7" width="5.6" height="1.4" rx=".7" opacity=".5" />
      </g>
    </svg>
  );
}

/** The theme, the time zone and, if the user is logged in, the session. */
function UserMenu() {
  const viewer = useViewer();
  return (
    <>
      <Button look="tool" popoverTarget="user-menu" title="Theme, time zone and session">
        <Icon name="user" className="size-3.5" />
        <span className="sr-only">{viewer === null ? 'User menu' : 'User menu, logged in: '}</span>
        {viewer !== null && (
          <UntrustedText text={viewer.name ?? viewer.by} className="one-line max-w-40 max-md:sr-only" />
        )}
        <Icon name="chevron" className="-mr-0.5 size-3.5 text-faint max-md:hidden" />
      </Button>
      <Popover id="user-menu" label="User menu" align="end" className="w-72">
        {viewer !== null && <SessionItems viewer={viewer} />}
        <DisplaySwitches />
      </Popover>
    </>
  );
}
