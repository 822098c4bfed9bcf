import { type Freshness, describeAge } from '~domain/members/readings.ts';

type ReadingAgeProps = { of: Freshness; nowMs: number; className?: string };

/** Follows a value, and shows its age unless it is current. */
export const ReadingAge = ({ of, nowMs, className = '' }: ReadingAgeProps) =>
  !of.isCurrent && (
    <span className={`text-xs font-normal whitespace-nowrap text-faint ${className}`}>
      <span className="sr-only">{of.atMs === null ? ',' : ', updated'}</span> {describeAge(of, nowMs)}
    </span>
  );
