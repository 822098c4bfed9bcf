import type { CSSProperties } from 'react';
import { Sparkline } from '#web/core/components/charts/Sparkline.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { formatShare } from '#web/lib/text/units.ts';
import { FittingText } from '../text/FittingText.tsx';
import { MoreInstances } from '../text/MoreInstances.tsx';
import { useWallDisplay } from '../wall-display.ts';
import { type TileGrid, lineShareOf } from './wall-grid.ts';
import type { MemberShape, WallMember } from './wall-members.ts';
import { longestNameEm, nameLines } from './wall-names.ts';

type WallTileProps = { member: WallMember; shortName: string; form: TileGrid; style: CSSProperties };

/** The width of a column of instance names. */
const INSTANCE_COLUMN_EM = 5.4;

/** A member's name and running count, above its memory and storage or any status that needs words. */
export function WallTile({ member, shortName, form, style }: WallTileProps) {
  const { shows, secondaryEm, instanceLines, hasTrend, isStacked, nameRoomEm, paddingEm } = form;
  const {
    name,
    icon,
    status,
    isCalm,
    running,
    usage,
    load,
    overload,
    caption,
    instances = [],
    lastRunning = [],
    trend,
  } = member;
  const { show } = useWallDisplay();
  const secondary = { fontSize: `${secondaryEm}em` };
  const showsUsage = shows === 'numbers' && isCalm && usage.length > 0;
  // A site's wall has no other place for the load, if the trend does not fit.
  const addsLoad = caption !== undefined && !hasTrend && load !== null && overload === null;
  const figures = addsLoad ? [...usage.map((text) => `${load} · ${text}`), ...usage] : usage;
  // On a site's wall, a tile that is too narrow for both lines of figures has them in place of Online.
  const replacesStatus = caption !== undefined && shows === 'status' && isCalm && show.includes('numbers');
  const inOneLine = [...usage.flatMap((text) => running.map((count) => `${count} · ${text}`)), ...running];
  const texts = showsUsage ? figures : replacesStatus ? [...inOneLine, ...status] : status;
  const showsOverload = overload !== null && !hasTrend;
  const showsRunning = shows === 'numbers' && running.length > 0;
  return (
    <li
      aria-label={`${name}: ${status[0]}`}
      style={style}
      className={`flex min-w-0 flex-col gap-[0.15em] overflow-hidden rounded-md px-[0.45em] ${instanceLines === undefined ? 'justify-center' : 'py-[0.3em]'} ${tileClasses(icon)}`}
    >
      {caption !== undefined && (
        <p style={secondary} className="-mb-[0.2em] text-soft">
          <FittingText texts={caption.texts} />
        </p>
      )}
      <p className="flex items-center gap-[0.3em]">
        <StatusShape {...icon} className="size-[0.8em]" />
        {form.isWrapped && longestNameEm([shortName]) > nameRoomEm * lineShareOf(form) ? (
          <span className="min-w-0 font-semibold">
            {nameLines(shortName).map((line, index) => (
              <FittingText key={index} texts={[line]} />
            ))}
          </span>
        ) : (
          <FittingText texts={[shortName]} className="font-semibold" />
        )}
        {shows === 'name' && showsOverload && (
          <span
            style={secondary}
            className="-ml-[0.35em] flex min-w-0 flex-1 justify-end font-semibold text-attention"
          >
            <FittingText plain texts={[overload, '']} />
          </span>
        )}
        {showsRunning && !isStacked && (
          <span style={secondary} className="flex flex-[1_0_5em] justify-end overflow-hidden text-soft">
            <FittingText plain texts={[...running, '']} className="text-right" />
          </span>
        )}
      </p>
      {showsRunning && isStacked && (
        <p style={secondary} className="text-soft">
          <FittingText plain texts={running} />
        </p>
      )}
      {instanceLines !== undefined && (
        <Instances
          names={lastRunning.length > 0 ? lastRunning : instances}
          shape={lastRunning.length > 0 ? 'unknown' : 'online'}
          lines={instanceLines}
          maxColumns={Math.floor((nameRoomEm + paddingEm) / INSTANCE_COLUMN_EM)}
          fontSize={secondary.fontSize}
        />
      )}
      {hasTrend === true && trend !== undefined && (
        <div style={secondary} className="mt-auto flex max-h-[7em] min-h-0 flex-[9] flex-col text-soft">
          <Sparkline
            values={trend.values}
            atLeast={trend.top}
            label="Load"
            className="min-h-0 w-full flex-1 *:stroke-3"
          />
          <p className="flex shrink-0 justify-between gap-[0.6em]">
            <span className={`shrink-0 font-semibold ${overload === null ? 'text-ink' : 'text-attention'}`}>
              load {trend.current === null ? 'unknown' : formatShare(trend.current)}
            </span>
            <FittingText plain texts={[`last ${trend.period}`, '']} />
          </p>
        </div>
      )}
      {shows !== 'name' && (
        <p
          style={secondary}
          className={`flex justify-between gap-[0.5em] ${isCalm || icon.past ? 'text-soft' : 'font-medium text-tone'}`}
        >
          <FittingText texts={showsOverload && isCalm ? [...texts, ...status, ''] : texts} />
          {showsOverload && <span className="shrink-0 font-semibold text-attention">{overload}</span>}
        </p>
      )}
    </li>
  );
}

type InstancesProps = {
  names: readonly string[];
  shape: MemberShape['shape'];
  lines: number;
  maxColumns: number;
  fontSize: string;
};

function Instances({ names, shape, lines, maxColumns, fontSize }: InstancesProps) {
  const cells = lines * maxColumns;
  const shown = names.slice(0, names.length > cells ? Math.max(0, cells - 1) : cells);
  return (
    <div
      // The browser ignores `repeat(0, …)`, and would keep the previous rows.
      style={{ fontSize, gridTemplateRows: lines === 0 ? 'none' : `repeat(${lines}, 1.4em)` }}
      className="grid shrink-0 grow auto-cols-fr grid-flow-col gap-x-[0.6em] leading-[1.4]"
    >
      {shown.map((name) => (
        <p key={name} className="flex min-w-0 items-center gap-[0.35em]">
          <StatusShape shape={shape} className="size-[0.6em]" />
          <FittingText texts={[name]} />
        </p>
      ))}
      {lines > 0 && names.length > shown.length && (
        <p className="min-w-0 text-soft">
          <MoreInstances count={names.length - shown.length} />
        </p>
      )}
    </div>
  );
}

function tileClasses({ shape, past }: MemberShape): string {
  // A last known status never stands out more than a current one.
  if (past || shape === 'unknown') return 'tone-unknown border border-dashed border-edge bg-surface';
  if (shape === 'online') return 'tone-online border border-line bg-surface';
  return `${TONES[shape]} border-2 border-(--glow) ${shape === 'offline' ? 'loud' : 'tint-tone [--tint:14%]'}`;
}
