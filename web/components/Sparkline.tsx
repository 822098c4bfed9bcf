import { useMemo } from 'react';

type SparklineProps = {
  /** One value per time step, oldest first. Null means that there is no data for that step. */
  values: readonly (number | null)[];
  /** The y-axis extends at least to this value, so that small variations look small. */
  atLeast: number;
  className?: string;
};

/** Height in viewBox units. The SVG stretches to its container. */
const HEIGHT = 20;

/** A small inline line chart. It is hidden from screen readers, so it needs a text label next to it. */
export function Sparkline({ values, atLeast, className = '' }: SparklineProps) {
  const { lines, dots } = useMemo(() => buildPaths(values, atLeast), [values, atLeast]);
  return (
    <svg
      aria-hidden="true"
      viewBox={`0 0 ${Math.max(1, values.length - 1)} ${HEIGHT}`}
      preserveAspectRatio="none"
      className={`overflow-visible text-accent ${className}`}
    >
      <path
        d={lines + dots}
        fill="none"
        stroke="currentColor"
        strokeWidth="1.25"
        strokeLinecap="round"
        strokeLinejoin="round"
        vectorEffect="non-scaling-stroke"
      />
    </svg>
  );
}

/** Builds SVG paths: lines for consecutive values and dots for isolated ones. */
function buildPaths(values: readonly (number | null)[], atLeast: number): { lines: string; dots: string } {
  const known = values.filter((value) => value !== null);
  const top = Math.max(atLeast, ...known) || 1;
  let lines = '';
  let dots = '';
  for (const [index, value] of values.entries()) {
    if (value === null) continue;
    const point = `${index} ${(HEIGHT - (value / top) * (HEIGHT - 1)).toFixed(2)}`;
    const [hasPrevious, hasNext] = [isKnown(values[index - 1]), isKnown(values[index + 1])];
    if (hasPrevious || hasNext) lines += `${hasPrevious ? 'L' : 'M'}${point}`;
    else dots += `M${point}h0.01`;
  }
  return { lines, dots };
}

const isKnown = (value: number | null | undefined): boolean => value !== null && value !== undefined;
