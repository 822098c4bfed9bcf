import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { formatDuration } from '~domain/text/duration.ts';
import type { ClusterLink, Services } from '~wire/services.ts';
import type { ClusterSnapshot, Member } from '~wire/snapshot.ts';
import { servicesQuery } from '#web/core/api/services.ts';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { hideCutRow } from '#web/ui/whole-rows.ts';

/** LXD enables control plane mode once this many members have the `control-plane` role. */
const MIN_CONTROL_PLANE_MEMBERS = 3;

/** Shows cluster links, placement and replication on newer servers. Hidden if none are in use. */
export function ServicesPanel({ snapshot, nowMs }: { snapshot: ClusterSnapshot; nowMs: number }) {
  const { data } = useQuery(servicesQuery(snapshot.cluster.key));
  const lines = [...controlPlane(snapshot.members), ...(data === undefined ? [] : linesOf(data, nowMs))];
  if (lines.length === 0) return null;
  if (data !== undefined && isAnyDenied(data))
    lines.push({
      key: 'withheld',
      shape: 'unknown',
      words: 'This list may be incomplete because Rollcall’s certificate lacks some permissions.',
    });
  return (
    <Panel title="Placement and replication">
      <div
        ref={hideCutRow}
        tabIndex={0}
        role="group"
        aria-label="Placement and replication"
        className="min-h-0 overflow-y-auto"
      >
        <ul className="flex flex-col gap-2 px-5 py-3">
          {lines.map(({ key, shape, words }) => (
            <li key={key} className={`${TONES[shape]} flex items-baseline gap-2.5`}>
              <StatusShape shape={shape} className="size-3 shrink-0 translate-y-px" />
              <span className="min-w-0">{words}</span>
            </li>
          ))}
        </ul>
        {data !== undefined && (
          <p className="px-5 pb-2 text-sm text-faint">
            As of <Timestamp atMs={data.nowMs} nowMs={nowMs} />
          </p>
        )}
      </div>
    </Panel>
  );
}

const isAnyDenied = ({ links, placementGroups, replicators, rebalancing }: Services): boolean =>
  [links, placementGroups, replicators, rebalancing].some(({ state }) => state === 'refused');

type Line = { key: string; shape: StatusShapeKind; words: ReactNode };

function controlPlane(members: readonly Member[]): Line[] {
  const names = members
    .filter(({ roles }) => roles.includes('control-plane'))
    .map(({ server_name }) => server_name);
  if (names.length === 0) return [];
  const on = names.length >= MIN_CONTROL_PLANE_MEMBERS;
  const words = on
    ? `Control plane: only ${names.join(', ')} hold the cluster database.`
    : `Control plane is off: it requires ${MIN_CONTROL_PLANE_MEMBERS} members with this role, and ${names.join(', ')} ${names.length === 1 ? 'has' : 'have'} it.`;
  return [
    { key: 'control plane', shape: on ? 'online' : 'attention', words: <UntrustedText text={words} full /> },
  ];
}

function linesOf(services: Services, nowMs: number): Line[] {
  const { links, placementGroups, replicators, rebalancing } = services;
  const hasFailed = [links, placementGroups, replicators, rebalancing].some(
    ({ state }) => state === 'failed',
  );
  const satisfied = placementGroups.value.filter(({ broken }) => broken === null).length;
  return [
    ...(hasFailed
      ? [{ key: 'unread', shape: 'unknown' as const, words: 'Some of this data could not be loaded.' }]
      : []),
    ...links.value.map(linkLine),
    ...replicators.value.map((each): Line => {
      const { name, project, link, schedule, lastRunAtMs, lastRunStatus, overdue, unmonitored } = each;
      const ran =
        lastRunAtMs === null
          ? 'never ran'
          : `ran ${keepUnits(formatDuration(nowMs - lastRunAtMs))} ago (${lastRunStatus.toLowerCase()})`;
      const when = schedule === '' ? 'manually' : schedule;
      return {
        key: `replicator ${project} ${name}`,
        shape:
          overdue || /fail|error/i.test(lastRunStatus) ? 'attention' : unmonitored ? 'unknown' : 'online',
        words: (
          <>
            <strong className="font-semibold">{overdue && 'Overdue: '}</strong>
            <UntrustedText text={`${name} replicates project ${project} to ${link}, ${when}; ${ran}.`} full />
            {unmonitored && ' Not monitored: Rollcall finds no run times in the schedule.'}
          </>
        ),
      };
    }),
    ...placementGroups.value.flatMap(({ name, project, policy, broken }): Line[] =>
      broken === null
        ? []
        : [
            {
              key: `group ${project} ${name}`,
              shape: 'attention',
              words: (
                <UntrustedText
                  text={`Placement group ${name} (${policy}) is not satisfied: ${broken}`}
                  full
                />
              ),
            },
          ],
    ),
    ...(satisfied === 0
      ? []
      : [
          {
            key: 'groups',
            shape: 'online' as const,
            words:
              satisfied === 1
                ? '1 placement group is satisfied.'
                : `${satisfied} placement groups are satisfied.`,
          },
        ]),
    ...rebalancing.value.map(({ everyMin, thresholdPercent }): Line => ({
      key: 'rebalancing',
      shape: 'online',
      words: `Instances are rebalanced every ${formatDuration(everyMin * 60_000)} if the load of members differs by ${thresholdPercent}%.`,
    })),
  ];
}

function linkLine({ name, type, members }: ClusterLink): Line {
  // A public link sends no certificate, so the other side never trusts it.
  const healthy = type === 'public' ? ['Active', 'Unauthenticated'] : ['Active'];
  const inactive = members.filter(({ status }) => !healthy.includes(status));
  const statuses = inactive.map(({ address, status }) => `${address} is ${status.toLowerCase()}`).join(', ');
  const words =
    members.length === 0
      ? `Link to ${name}: state unknown.`
      : inactive.length === 0
        ? `Link to ${name}: reachable.`
        : `Link to ${name}: ${statuses}.`;
  const shape = members.length === 0 ? 'unknown' : inactive.length === 0 ? 'online' : 'attention';
  return { key: `link ${name}`, shape, words: <UntrustedText text={words} full /> };
}
