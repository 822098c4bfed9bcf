import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { listStands } from '~domain/reachability.ts';
import type { Verdict } from '~wire/verdict.ts';
import { productName } from '~domain/witness.ts';
import type { Board } from '../../components/useBoard.ts';
import { compareNatural } from '../../lib/natural.ts';
import { useHydrating } from '../../ui/Suspense.tsx';
import { WallNamed } from './WallNamed.tsx';
import { WallTile } from './WallTile.tsx';
import { widthsIn } from './fit.ts';
import { marksOf } from './marks.ts';
import { isUpright, useWallDisplay } from './wall-display.ts';
import { memberGrid } from './wall-grid.ts';
import { type WallMember, toWallMembers, troubled } from './wall-members.ts';
import { commonDomain, shortName } from './wall-names.ts';
import { NUMBER_KINDS, type NumberKind } from './wall-numbers.ts';

/** Reserves a minimum height for the members, even if the verdict is long. */
const ROOM = { flex: '1 0 max(6em, 20cqh + 1.5em)', padding: 'min(0.75em, 5cqw)' } as const;

/** Shows all members, in the most detailed layout that fits. */
export function WallMembers({ board: { view, verdict, stale, nowMs } }: { board: Board }) {
  const { snapshot } = view;
  const sorted = useMemo(
    () => snapshot.members.toSorted((a, b) => compareNatural(a.server_name, b.server_name)),
    [snapshot.members],
  );
  if (sorted.length === 0) {
    const none = `${productName(snapshot.cluster)} lists no members.`;
    return (
      <p style={ROOM} className="text-soft">
        {listStands(snapshot, nowMs) ? none : 'No member data yet.'}
      </p>
    );
  }
  const marks = marksOf(view.changes, view.flapping, nowMs, snapshot.members);
  const members = toWallMembers(sorted, { snapshot, nowMs, stale, marks, full: fullOnes(verdict) });
  return (
    <div style={ROOM} className="overflow-hidden">
      <Arranged members={members} />
    </div>
  );
}

const fullOnes = ({ reasons }: Verdict): ReadonlySet<string> =>
  new Set(
    reasons.flatMap(({ code, level, members }) =>
      level !== 'notice' && (code === 'pool-full' || code === 'memory-full') ? members : [],
    ),
  );

/** Returns the metrics that at least one member reports. */
const kindsOf = (members: readonly WallMember[]): NumberKind[] =>
  NUMBER_KINDS.filter((kind) => members.some(({ numbers }) => numbers.some((each) => each.kind === kind)));

/**
 * Minimum and maximum share of the area for the problem list above or beside the grid, and its preferred size
 * in em.
 */
const ABOVE = { least: 0.34, most: 0.5, wantedEm: 3 } as const;
const BESIDE = { least: 0.2, most: 0.36, roundNameEm: 3 } as const;
/** Width of bold text relative to regular text. */
const BOLD = 1.05;

type Room = { widthPx: number; heightPx: number; nameEm: number };

/**
 * Estimates used before the first measurement: the share of the screen between the verdict and the footer,
 * and the character width.
 */
const UNMEASURED = { width: 0.97, height: 0.5, letterEm: 0.62 } as const;

function Arranged({ members }: { members: readonly WallMember[] }) {
  const display = useWallDisplay();
  const { unitPx } = display;
  const domain = commonDomain(members.map(({ name }) => name));
  const ref = useRef<HTMLDivElement>(null);
  const [measured, setRoom] = useState<Room | null>(null);
  const hydrating = useHydrating();
  // Measure again on every update, because the verdict above may have changed height.
  useLayoutEffect(() => {
    if (ref.current === null) return;
    const { clientWidth: widthPx, clientHeight: heightPx } = ref.current;
    const widthOf = widthsIn(ref.current);
    const namePx = Math.max(...members.map(({ name }) => widthOf(shortName(name, domain))));
    const now = { widthPx, heightPx, nameEm: (namePx * BOLD) / unitPx };
    setRoom((was) => (JSON.stringify(was) === JSON.stringify(now) ? was : now));
  }, [members, domain, unitPx, display]);
  const longest = Math.max(...members.map(({ name }) => shortName(name, domain).length));
  const room = hydrating
    ? {
        widthPx: display.room.widthPx * UNMEASURED.width,
        heightPx: display.room.heightPx * UNMEASURED.height,
        nameEm: longest * UNMEASURED.letterEm,
      }
    : measured;
  if (room === null) return <div ref={ref} className="h-full" />;
  const { widthPx, heightPx, nameEm } = room;
  const kinds = display.show.includes('numbers') ? kindsOf(members) : [];
  const gridIn = (width: number, height: number) =>
    memberGrid(members.length, nameEm, { widthPx: width, heightPx: height }, unitPx, kinds.length);
  let grid = gridIn(widthPx, heightPx);
  const inTrouble = troubled(members);
  const named = inTrouble.length > 0 && !grid.tells;
  const upright = isUpright(display);
  const { least, most } = upright ? ABOVE : BESIDE;
  const wantedEm = upright ? ABOVE.wantedEm : nameEm + BESIDE.roundNameEm;
  const wanted = (wantedEm * unitPx) / (upright ? heightPx : widthPx);
  const share = Math.min(most, Math.max(least, wanted));
  if (named) {
    const left = 1 - share;
    grid = upright ? gridIn(widthPx, heightPx * left - unitPx) : gridIn(widthPx * left - unitPx, heightPx);
  }
  const { form, columns, rows, fontPx, gapPx } = grid;
  return (
    <div ref={ref} style={{ gap: '1em' }} className={`flex h-full ${upright ? 'flex-col' : ''}`}>
      {named && (
        <div style={{ flexBasis: `${share * 100}%` }} className="flex min-h-0 min-w-0 shrink-0">
          <WallNamed members={inTrouble} domain={domain} />
        </div>
      )}
      <ul
        aria-label="Members"
        data-form={form}
        style={{
          fontSize: `${fontPx / unitPx}em`,
          gap: `${gapPx / fontPx}em`,
          gridTemplateColumns: `repeat(${columns}, minmax(0, 1fr))`,
          gridTemplateRows: `repeat(${rows}, minmax(0, 1fr))`,
        }}
        className="grid min-h-0 min-w-0 flex-1"
      >
        {members.map((member) => (
          <WallTile key={member.name} {...{ member, grid, kinds, domain }} />
        ))}
      </ul>
    </div>
  );
}
