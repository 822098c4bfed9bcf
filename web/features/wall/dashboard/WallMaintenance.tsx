import {
  describeRunPosition,
  describeRunStep,
  holdReason,
  runWarning,
} from '~domain/maintenance/maintenance-run.ts';
import type { MaintenanceSummary } from '~wire/maintenance-summary.ts';
import { StatusShape } from '../../../core/components/StatusShape.tsx';
import { FittingText } from '../text/FittingText.tsx';

type WallMaintenanceProps = { run: MaintenanceSummary; onCard?: boolean };

/** Shows the active maintenance run, with its warning if it fits. A narrow card needs two lines. */
export function WallMaintenance({ run, onCard = false }: WallMaintenanceProps) {
  const warning = runWarning(run);
  const [where, step] = [describeRunPosition(run), describeRunStep(run)];
  const details = warning === null ? [step] : [`${step}: ${warning}`, step];
  const shortest = holdReason(run) === null ? where : `Do not reboot ${run.member}`;
  return (
    <div
      role="group"
      aria-label="Maintenance"
      className={`shrink-0 leading-[1.3] ${onCard ? 'pt-[0.2em]' : 'wall-label px-[0.2em]'}`}
    >
      <div className="flex items-center gap-[0.4em] font-semibold">
        <StatusShape shape={warning === null ? 'evacuated' : 'attention'} className="size-[0.8em]" />
        <FittingText
          texts={onCard ? [where] : [...details.map((text) => `${where} · ${text}`), shortest]}
          className="flex-1"
        />
      </div>
      {onCard && (
        <div style={{ paddingLeft: '1.2em' }} className="flex">
          <FittingText texts={details} className="flex-1" />
        </div>
      )}
    </div>
  );
}
