import type { InstanceOutcome } from '~wire/instance-plan.ts';

/** Each outcome has its own icon, drawn on a 16 by 16 grid, so that color is never the only cue. */
const OUTCOMES: Readonly<Record<InstanceOutcome, { label: string; color: string; path: string }>> = {
  deleted: { label: 'Deleted', color: 'text-offline', path: 'M2.5 4.5h11M6 4.5v-2h4v2M4 4.5l.6 9h6.8l.6-9' },
  fails: { label: 'Fails', color: 'text-offline', path: 'm4 4 8 8m0-8-8 8' },
  unknown: {
    label: 'Unknown',
    color: 'text-attention',
    path: 'M5.5 5.7a2.5 2.5 0 1 1 3.8 2.2C8.5 8.4 8 8.9 8 10m0 2.8v.1',
  },
  stops: { label: 'Stops', color: 'text-attention', path: 'M4 4h8v8H4z' },
  restarts: { label: 'Restarts', color: 'text-evacuated', path: 'M12.9 9A5 5 0 1 1 12 5m.5-2.5v3h-3' },
  starts: { label: 'Starts', color: 'text-evacuated', path: 'M5 3.5 12.5 8 5 12.5z' },
  'live-migrates': { label: 'Live-migrates', color: 'text-online', path: 'm3.5 4 4 4-4 4m5-8 4 4-4 4' },
  'moves-stopped': { label: 'Moves stopped', color: 'text-soft', path: 'M3 8h10M9.5 4.5 13 8l-3.5 3.5' },
  unchanged: { label: 'Unchanged', color: 'text-faint', path: 'M4 6.2h8M4 9.8h8' },
};

export function OutcomeLabel({ outcome }: { outcome: InstanceOutcome }) {
  const { label, color, path } = OUTCOMES[outcome];
  return (
    <span className={`inline-flex items-center gap-1.5 align-top font-medium whitespace-nowrap ${color}`}>
      <svg aria-hidden="true" viewBox="0 0 16 16" className="size-3.5 shrink-0">
        <path
          d={path}
          fill="none"
          stroke="currentColor"
          strokeWidth="1.8"
          strokeLinecap="round"
          strokeLinejoin="round"
        />
      </svg>
      {label}
    </span>
  );
}
