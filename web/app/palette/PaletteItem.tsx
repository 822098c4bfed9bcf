import { Autocomplete } from '@base-ui/react/autocomplete';
import { useQuery } from '@tanstack/react-query';
import type { MouseEvent } from 'react';
import { Link } from 'react-router';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { reportedStatusOf } from '~domain/members/member-status.ts';
import { useConnection, useNow } from '#web/core/api/live-context.tsx';
import { clusterQuery, clustersQuery } from '#web/core/api/queries.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { styleOfCluster } from '#web/lib/status/cluster-style.ts';
import { pageSummary } from '#web/lib/status/page-assessment.ts';
import { Icon, type IconName } from '#web/ui/Icon.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import type { PaletteCommand, PaletteEntry } from './entries.ts';

type PaletteItemProps = { entry: PaletteEntry; onNavigate(): void; onCommand(command: PaletteCommand): void };

/** Navigation entries are real links, so that they can be opened in a new tab. */
export function PaletteItem({ entry, onNavigate, onCommand }: PaletteItemProps) {
  const { target } = entry;
  const go = (event: MouseEvent): void => {
    if (!event.metaKey && !event.ctrlKey && !event.shiftKey) onNavigate();
  };
  return (
    <Autocomplete.Item
      value={entry}
      {...('to' in target
        ? { render: <Link to={target.to} tabIndex={-1} />, nativeButton: false, onClick: go }
        : { onClick: () => onCommand(target.command) })}
      className="mx-1.5 flex h-9 items-center gap-3 rounded-sm px-2.5 data-highlighted:bg-accent-tint data-highlighted:inset-shadow-[2px_0_var(--color-accent)]"
    >
      <span className="flex w-4 shrink-0 justify-center text-faint">
        <EntryIcon entry={entry} />
      </span>
      <UntrustedText text={entry.name} className="one-line min-w-0 shrink-0 max-w-[70%]" />
      <UntrustedText text={entry.context} className="one-line ml-auto min-w-0 text-sm text-faint" />
    </Autocomplete.Item>
  );
}

function EntryIcon({ entry: { group, cluster, member, target } }: { entry: PaletteEntry }) {
  if (cluster !== undefined && member !== undefined) return <MemberIcon cluster={cluster} name={member} />;
  if (cluster !== undefined) return <ClusterIcon cluster={cluster} />;
  return (
    <Icon
      name={'command' in target ? commandIcon(target.command) : group === 'Pages' ? 'right' : 'search'}
      className="size-3.5"
    />
  );
}

function commandIcon(command: PaletteCommand): IconName {
  if (command === 'copy-link' || command === 'copy-link-to-now') return 'copy';
  if (command === 'help') return 'keyboard';
  if (command === 'log-out' || command === 'log-out-everywhere') return 'right';
  if (typeof command === 'string') return 'clock';
  if ('offer' in command) return 'right';
  return 'theme' in command ? command.theme : 'clock';
}

/** Uses the page's cached view, so members of other clusters have no status icon. */
function MemberIcon({ cluster, name }: { cluster: string; name: string }) {
  const nowMs = useNow();
  const at = useAt();
  const { data: shape } = useQuery({
    ...clusterQuery(cluster, at),
    enabled: false,
    select: ({ snapshot }): StatusShapeKind | null => {
      const member = snapshot.members.find(({ server_name }) => server_name === name);
      return member === undefined ? null : reportedStatusOf(member, snapshot, nowMs).shape;
    },
  });
  return shape === undefined || shape === null ? null : <StatusShape shape={shape} />;
}

/** The live status. Hidden while viewing history. */
function ClusterIcon({ cluster }: { cluster: string }) {
  const nowMs = useNow('live');
  const at = useAt();
  const proxyLost = useConnection().state === 'lost';
  const { data: list } = useQuery({ ...clustersQuery(), enabled: false });
  const summary = list?.clusters.find(({ key }) => key === cluster);
  if (list === undefined || summary === undefined || at !== 'live') return null;
  const { shape } = styleOfCluster(pageSummary(summary, list.nowMs, nowMs, proxyLost));
  return <StatusShape shape={shape} />;
}
