import { useMemo } from 'react';
import { Link } from 'react-router';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { DAY_MS } from '~domain/time.ts';
import type { StatusHistory } from '~wire/series.ts';
import { useAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import type { MemberRow } from './member-rows.ts';
import { STRIP_PX, recordedStates, stripOf } from './member-strip.ts';

const HEIGHT_PX = 14;

/** In paint order. Each state has its own height, so that color is not the only cue. */
const BANDS: readonly { shape: StatusShapeKind; heightPx: number; fill: string }[] = [
  { shape: 'online', heightPx: 4, fill: 'fill-online-mark' },
  { shape: 'unknown', heightPx: 4, fill: 'fill-surface' },
  { shape: 'evacuated', heightPx: 7, fill: 'fill-evacuated-bar' },
  { shape: 'attention', heightPx: 10, fill: 'fill-attention-bar' },
  { shape: 'offline', heightPx: HEIGHT_PX, fill: 'fill-offline-mark' },
];

type StatusStripProps = {
  row: MemberRow;
  history: StatusHistory;
  /** The strip begins no earlier than this. */
  firstMs: number | null;
  nowMs: number;
};

/** A member's status over the last 24 hours. Only a dotted line remains where there is no data. */
export function StatusStrip({
  row: { member, conclusion, snapshot },
  history,
  firstMs,
  nowMs,
}: StatusStripProps) {
  const at = useAt();
  const paths = usePaths();
  const period = at === 'live' ? '24h' : { fromMs: at - DAY_MS, toMs: at };
  const states = useMemo(() => recordedStates(history, member.server_name), [history, member.server_name]);
  const toMs = Math.max(nowMs, history.toMs);
  const fromMs = Math.min(toMs - 1, Math.max(toMs - DAY_MS, firstMs ?? 0));
  const { segments, description } = stripOf(states, conclusion.shape, { fromMs, toMs });
  return (
    <span className="relative flex h-5 items-center md:mr-3 max-md:h-4 max-md:w-14">
      <svg
        role="img"
        aria-label={description}
        viewBox={`0 0 ${STRIP_PX} ${HEIGHT_PX}`}
        preserveAspectRatio="none"
        className="h-3.5 w-full"
      >
        <path d={`M0 ${HEIGHT_PX / 2}h${STRIP_PX}`} strokeDasharray="1 2" className="stroke-control" />
        {BANDS.map(({ shape, heightPx, fill }) => {
          const top = (HEIGHT_PX - heightPx) / 2;
          const bars = segments.get(shape)?.map(({ x, end }) => `M${x} ${top}H${end}v${heightPx}H${x}z`);
          return bars && <path key={shape} d={bars.join('')} className={fill} />;
        })}
      </svg>
      {/* A shortcut for the pointer. Each row keeps one tab stop, and the navigation links to the timeline. */}
      <Link
        to={paths.timeline(snapshot.cluster.key, { period, member: member.server_name })}
        aria-hidden="true"
        tabIndex={-1}
        title={`${description}. Click to open the timeline.`}
        className="absolute inset-0 z-1 max-md:hidden"
      />
    </span>
  );
}
