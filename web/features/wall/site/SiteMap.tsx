import { memo } from 'react';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { STATE_LABELS } from '#web/lib/status/member-counts.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { FittingText, RefitContext } from '../text/FittingText.tsx';
import { useWallDisplay } from '../wall-display.ts';
import { type Card, type Room, layOutMap } from './map-layout.ts';
import { type MapCell, type MapCluster, countIn } from './site-clusters.ts';

type SiteMapProps = { clusters: readonly MapCluster[] } & Room;

/** Shows every member of the site as a cell, as far as there is room. */
export const SiteMap = memo(function SiteMap({ clusters, widthEm, heightEm }: SiteMapProps) {
  const { scale, columns, chips, counted, chipColumns } = layOutMap(clusters, { widthEm, heightEm });
  return (
    <RefitContext value={useWallDisplay()}>
      <section aria-label="Clusters" style={{ fontSize: `${scale}em` }} className="site-stack size-full">
        {columns.length > 0 && (
          <div className="flex flex-[3_1_auto] gap-[inherit]">
            {columns.map(({ weight, cards }, index) => (
              <div key={index} style={{ flex: `${weight} 1 0` }} className="site-stack">
                {cards.map((card) => (
                  <ClusterCard key={card.cluster.key} {...card} />
                ))}
              </div>
            ))}
          </div>
        )}
        {chipColumns > 0 && (
          <ul
            style={{ gridTemplateColumns: `repeat(${chipColumns}, minmax(0, 1fr))` }}
            className={`grid auto-rows-fr gap-[inherit] ${columns.length === 0 || chipColumns === 1 ? 'grow' : ''}`}
          >
            {chips.map((cluster) => (
              <li key={cluster.key} className="site-box site-chip">
                <Title cluster={cluster} className="text-[1.2em]" />
              </li>
            ))}
            {counted.length > 0 && <OtherClusters clusters={counted} />}
          </ul>
        )}
      </section>
    </RefitContext>
  );
});

function Title({ cluster: { name, status, figure }, className }: { cluster: MapCluster; className: string }) {
  return (
    <div className="flex w-full min-w-0 items-center gap-[0.5em]">
      <StatusShape shape={status.shape} past={status.past} className="size-[1.1em]" />
      <h2
        aria-label={`${name}: ${status.word}`}
        className={`flex min-w-0 leading-[1.3] font-semibold ${className}`}
      >
        <FittingText texts={[name]} />
      </h2>
      <FittingText plain texts={[...figure, '']} className="w-0 flex-1 text-right! text-soft" />
    </div>
  );
}

function ClusterCard({ cluster, domainEm, cellsPerLine, heightEm }: Card) {
  return (
    <article style={{ flex: `${heightEm} 1 ${heightEm}em` }} className="site-box site-card">
      <Title cluster={cluster} className="text-[1.4em]" />
      {cluster.rows.map((row) => {
        const lines = Math.ceil(row.cells.length / cellsPerLine);
        const isDown = row.cells.every(({ state }) => state === 'offline');
        return (
          <div
            key={row.domain}
            style={{ flex: `${lines} 1 auto`, maxHeight: `${lines * 3.4}em` }}
            className="flex items-center"
          >
            {row.domain !== null && (
              <div style={{ width: `${domainEm}em` }} className="flex shrink-0">
                <FittingText
                  texts={[row.domain]}
                  className={`flex-1 text-[1.1em] ${isDown ? 'text-offline' : 'text-soft'}`}
                />
              </div>
            )}
            <ul
              style={{ gridTemplateColumns: `repeat(${cellsPerLine}, minmax(0, 1fr))` }}
              className="site-cells"
            >
              {row.cells.map((cell) => (
                <Cell key={`${cell.name} ${cell.state}`} {...cell} />
              ))}
            </ul>
          </div>
        );
      })}
      {cluster.usage.length > 0 && <FittingText plain texts={[...cluster.usage, '']} className="text-soft" />}
    </article>
  );
}

/** Any state but online adds its icon, which replaces the label in a narrow cell. */
function Cell({ name, label, state }: MapCell) {
  const isOnline = state === 'online';
  return (
    <li
      aria-label={`${name}: ${STATE_LABELS[state]}`}
      data-state={state}
      className={`site-cell ${TONES[state]} ${isOnline ? 'tint-tone' : ''}`}
    >
      {!isOnline && <StatusShape shape={state} className="size-[1em]" />}
      <FittingText texts={[label]} className="text-[1.1em] leading-[1.3] font-medium" />
    </li>
  );
}

function OtherClusters({ clusters }: { clusters: readonly MapCluster[] }) {
  const troubled = clusters.filter(({ status }) => status.shape !== 'online');
  const noun = clusters.every(({ memberCount }) => memberCount === 1) ? 'server' : 'cluster';
  const evacuated = clusters.filter(({ rows }) => countIn(rows, 'evacuated') > 0).length;
  const note =
    troubled.length > 0
      ? `${formatCount(troubled.length)} not OK`
      : evacuated > 0
        ? `${evacuated} in maintenance`
        : 'OK';
  const [first = clusters[0]] = troubled;
  if (first === undefined) return null;
  const name = `${formatCount(clusters.length)} other ${noun}${clusters.length === 1 ? '' : 's'}`;
  return (
    <li className="site-box site-chip">
      <Title cluster={{ ...first, name, figure: [note] }} className="text-[1.2em]" />
    </li>
  );
}
