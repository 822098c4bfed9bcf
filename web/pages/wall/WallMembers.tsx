import { useQuery } from '@tanstack/react-query';
import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import { NO_INSTANCES, totalInstances } from '~domain/instances/instance.ts';
import { memberFaults } from '~domain/members/listed-members.ts';
import { isMemberListCurrent } from '~domain/database/reachability.ts';
import { productName } from '~domain/members/member-status.ts';
import { instanceStatesQuery } from '../../api/member-queries.ts';
import type { ClusterDashboard } from '../../components/useDashboard.ts';
import { compareNatural } from '../../lib/natural.ts';
import { useHydrating } from '../../ui/Suspense.tsx';
import { WallProblemList } from './WallProblemList.tsx';
import { WallTile } from './WallTile.tsx';
import { createTextMeasurer } from './fit.ts';
import { marksOf } from './marks.ts';
import { isPortrait, useWallDisplay } from './wall-display.ts';
import { memberGrid, nameSize } from './wall-grid.ts';
import { type WallMember, toWallMembers, membersWithProblems } from './wall-members.ts';
import { commonDomain, shortName } from './wall-names.ts';
import { WALL_METRIC_KINDS, type WallMetricKind } from './wall-metrics.ts';

/** Reserves a minimum height for the members, even if the verdict is long. */
const AREA_STYLE = { flex: '1 0 max(6em, 20cqh + 1.5em)', padding: 'min(0.75em, 5cqw)' } as const;

/** A larger cluster has no room for the names of its instances, so they are not requested. */
const MAX_NAMED = { members: 12, instances: 300 } as const;

/** Shows all members, in the most detailed layout that fits. */
export function WallMembers({ board: { view, stale, nowMs } }: { board: ClusterDashboard }) {
  const { snapshot } = view;
  const sorted = useMemo(
    () => snapshot.members.toSorted((a, b) => compareNatural(a.server_name, b.server_name)),
    [snapshot.members],
  );
  const total = sorted.reduce((sum, { vitals }) => sum + totalInstances(vitals.instances ?? NO_INSTANCES), 0);
  const enabled = total > 0 && total <= MAX_NAMED.instances && sorted.length <= MAX_NAMED.members;
  const { data, isError } = useQuery({ ...instanceStatesQuery(snapshot.cluster.key), enabled });
  const list = enabled && (stale || !isError) ? (data?.value ?? []) : [];
  if (sorted.length === 0) {
    const none = `${productName(snapshot.cluster)} lists no members.`;
    return (
      <p style={AREA_STYLE} className="text-soft">
        {isMemberListCurrent(snapshot, nowMs) ? none : 'No member data yet.'}
      </p>
    );
  }
  const marks = marksOf(view.changes, view.flapping, nowMs, snapshot.members);
  const faults = memberFaults(snapshot, nowMs);
  const members = toWallMembers(sorted, { snapshot, nowMs, stale, marks, faults, list });
  return (
    <div style={AREA_STYLE} className="overflow-hidden">
      <MemberLayout members={members} />
    </div>
  );
}

/** Returns the metrics that at least one member reports. */
const kindsOf = (members: readonly WallMember[]): WallMetricKind[] =>
  WALL_METRIC_KINDS.filter((kind) =>
    members.some(({ metrics }) => metrics.some((each) => each.kind === kind)),
  );

/**
 * Size limits for the problem list when it is above or beside the member grid. `min` and `max` are fractions
 * of the available area.
 */
const ABOVE = { min: 0.34, max: 0.5, preferredEm: 3 } as const;
const BESIDE = { min: 0.2, max: 0.36, namePaddingEm: 3 } as const;
/** Width of bold text relative to regular text. */
const BOLD_WIDTH_FACTOR = 1.05;

type MemberArea = { widthPx: number; heightPx: number; nameEm: number };

/**
 * Estimates for use before the first measurement. The width and height are fractions of the screen, and
 * `letterEm` is the width of one character.
 */
const ESTIMATE = { width: 0.97, height: 0.5, letterEm: 0.62 } as const;

function MemberLayout({ members }: { members: readonly WallMember[] }) {
  const display = useWallDisplay();
  const { unitPx } = display;
  const domain = commonDomain(members.map(({ name }) => name));
  const ref = useRef<HTMLDivElement>(null);
  const [measured, setMeasured] = useState<MemberArea | null>(null);
  const hydrating = useHydrating();
  // Measure again on every update, because the verdict above may have changed height.
  useLayoutEffect(() => {
    if (ref.current === null) return;
    const { clientWidth: widthPx, clientHeight: heightPx } = ref.current;
    const widthOf = createTextMeasurer(ref.current);
    const namePx = Math.max(...members.map(({ name }) => widthOf(shortName(name, domain))));
    const next = { widthPx, heightPx, nameEm: (namePx * BOLD_WIDTH_FACTOR) / unitPx };
    setMeasured((previous) => (JSON.stringify(previous) === JSON.stringify(next) ? previous : next));
  }, [members, domain, unitPx, display]);
  const longest = Math.max(...members.map(({ name }) => shortName(name, domain).length));
  const area = hydrating
    ? {
        widthPx: display.area.widthPx * ESTIMATE.width,
        heightPx: display.area.heightPx * ESTIMATE.height,
        nameEm: longest * ESTIMATE.letterEm,
      }
    : measured;
  if (area === null) return <div ref={ref} className="h-full" />;
  const { widthPx, heightPx, nameEm } = area;
  const showsDetails = display.show.includes('numbers');
  const kinds = showsDetails ? kindsOf(members) : [];
  const names = showsDetails ? members.flatMap(({ instances }) => (instances ? [instances.named] : [])) : [];
  const content = { metricCount: kinds.length, hasInstances: names.length > 0 };
  const gridIn = (width: number, height: number) =>
    memberGrid(members.length, nameEm, { widthPx: width, heightPx: height }, unitPx, content);
  let grid = gridIn(widthPx, heightPx);
  const withProblems = membersWithProblems(members);
  const showProblemList = withProblems.length > 0 && !grid.showsProblem;
  const portrait = isPortrait(display);
  const { min, max } = portrait ? ABOVE : BESIDE;
  const wantedEm = portrait ? ABOVE.preferredEm : nameEm + BESIDE.namePaddingEm;
  const preferredShare = (wantedEm * unitPx) / (portrait ? heightPx : widthPx);
  const share = Math.min(max, Math.max(min, preferredShare));
  if (showProblemList) {
    const left = 1 - share;
    grid = portrait ? gridIn(widthPx, heightPx * left - unitPx) : gridIn(widthPx * left - unitPx, heightPx);
  }
  const { form, columns, rows, fontPx, gapPx } = grid;
  const namesEm = nameSize(grid, names);
  return (
    <div ref={ref} style={{ gap: '1em' }} className={`flex h-full ${portrait ? 'flex-col' : ''}`}>
      {showProblemList && (
        <div style={{ flexBasis: `${share * 100}%` }} className="flex min-h-0 min-w-0 shrink-0">
          <WallProblemList members={withProblems} domain={domain} />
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
          <WallTile key={member.name} {...{ member, grid, namesEm, kinds, domain }} />
        ))}
      </ul>
    </div>
  );
}
