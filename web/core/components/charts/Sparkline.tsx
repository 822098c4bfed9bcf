type SparklineProps = {
  /** One value per time step, oldest first. Null means that there is no data for that step. */
  values: readonly (number | null)[];
  /** The y-axis extends from zero to at least this value, so that small variations look small. */
  atLeast: number;
  label: string;
  className?: string;
};

/** Height in viewBox units. The SVG stretches to its container. */
const HEIGHT = 20;

/** A small area chart. Only a dotted line remains where there is no data. */
export function Sparkline({ values, atLeast, label, className = '' }: SparklineProps) {
  const { line, area, gaps, dots } = buildPaths(values, atLeast);
  return (
    <svg
      role="img"
      viewBox={`0 0 ${Math.max(1, values.length - 1)} ${HEIGHT}`}
      preserveAspectRatio="none"
      fill="none"
      strokeLinejoin="round"
      className={`overflow-visible *:[vector-effect:non-scaling-stroke] ${className}`}
    >
      <title>{label}</title>
      <path d={gaps} strokeDasharray="1 3" className="stroke-control" />
      <path d={area} className="fill-accent/10" />
      <path d={line} strokeWidth="1.5" className="stroke-accent" />
      <path d={dots} strokeWidth="4" strokeLinecap="round" className="stroke-accent" />
    </svg>
  );
}

type Paths = Record<'line' | 'area' | 'gaps' | 'dots', string>;

/** Consecutive values become a line, and isolated ones a dot. */
function buildPaths(values: readonly (number | null)[], atLeast: number): Paths {
  const top = Math.max(atLeast, ...values.filter((value) => value !== null));
  const paths = { line: '', area: '', gaps: '', dots: '' };
  for (const [x, value] of values.entries()) {
    const [hasPrevious, hasNext] = [typeof values[x - 1] === 'number', typeof values[x + 1] === 'number'];
    if (value === null) {
      paths.gaps += `${x === 0 || hasPrevious ? 'M' : 'L'}${x} ${HEIGHT}`;
      continue;
    }
    const point = `${x} ${(HEIGHT - (value / top) * HEIGHT).toFixed(2)}`;
    if (!hasPrevious && !hasNext) paths.dots += `M${point}h0.01`;
    paths.line += `${hasPrevious ? 'L' : 'M'}${point}`;
    paths.area += `${hasPrevious ? '' : `M${x} ${HEIGHT}`}L${point}${hasNext ? '' : `V${HEIGHT}z`}`;
  }
  return paths;
}
