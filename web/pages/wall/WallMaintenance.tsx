import { describeRunPosition, describeRunStep } from '~domain/maintenance-run.ts';
import type { MaintenanceSummary } from '~wire/maintenance-summary.ts';
import { StatusShape } from '../../components/StatusShape.tsx';
import { FittingText } from './FittingText.tsx';

/** Shows the active maintenance run on one line, with the reason for a pause if it fits. */
export function WallMaintenance({ run, padding }: { run: MaintenanceSummary; padding?: string }) {
  const { member, position, total, pause } = run;
  const [where, step] = [describeRunPosition(run), describeRunStep(run)];
  const withReason = pause === null ? [] : [`${where} · ${step}: ${pause.message}`];
  const short =
    pause === null ? [where] : [`${where} · paused`, `Paused: ${member}, ${position} of ${total}`];
  return (
    <div
      role="group"
      aria-label="Maintenance"
      style={{ padding }}
      className="flex shrink-0 items-center gap-[0.4em] leading-[1.3] font-semibold"
    >
      <StatusShape shape={pause === null ? 'evacuated' : 'attention'} className="size-[0.8em]" />
      <FittingText texts={[...withReason, `${where} · ${step}`, ...short]} className="flex-1" />
    </div>
  );
}
