import {
  describeRunPosition,
  describeRunStep,
  holdReason,
  runWarning,
} from '~domain/maintenance/maintenance-run.ts';
import type { MaintenanceSummary } from '~wire/maintenance-summary.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { FittingText } from '../text/FittingText.tsx';

type WallMaintenanceProps = { run: MaintenanceSummary; cluster?: string };

/** Shows the active maintenance run, with its warning if it fits. Pass `cluster` on a wall with several. */
export function WallMaintenance({ run, cluster }: WallMaintenanceProps) {
  const warning = runWarning(run);
  const [where, step] = [describeRunPosition(run), describeRunStep(run)];
  const details = warning === null ? [step] : [`${step}: ${warning}`, step];
  const shortest = holdReason(run) === null ? where : `Do not reboot ${run.member}`;
  const texts = [...details.map((text) => `${where} · ${text}`), shortest];
  return (
    <div
      role="group"
      aria-label="Maintenance"
      className={`flex shrink-0 items-center gap-[0.4em] px-[0.2em] leading-[1.3] font-semibold ${cluster === undefined ? 'wall-label' : 'h-[1.75em] text-[1.2em]'}`}
    >
      <StatusShape shape={warning === null ? 'evacuated' : 'attention'} className="size-[0.8em]" />
      <FittingText
        texts={cluster === undefined ? texts : texts.map((text) => `${cluster} · ${text}`)}
        className="flex-1"
      />
    </div>
  );
}
