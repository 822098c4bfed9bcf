import { useParams } from 'react-router';
import { describeRunPosition, describeRunStep, runWarning } from '~domain/maintenance/maintenance-run.ts';
import type { MaintenanceSummary } from '~wire/maintenance-summary.ts';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** Links to the active maintenance run. */
export function MaintenanceRunLine({ run, stale }: { run: MaintenanceSummary; stale: boolean }) {
  const { cluster = '' } = useParams();
  const paths = usePaths();
  const warning = runWarning(run);
  const shape = stale ? 'unknown' : warning === null ? 'evacuated' : 'attention';
  return (
    <section
      aria-label="Maintenance run"
      className={`${TONES[shape]} tint-tone -mb-1 flex items-center gap-2.5 rounded-md border border-line px-5 py-1.5`}
    >
      <StatusShape shape={shape} />
      <p className="min-w-0 md:one-line">
        <strong className="font-semibold">
          <UntrustedText text={describeRunPosition(run)} />.
        </strong>{' '}
        <span className="text-soft">
          {stale ? 'Last known state' : 'Now'}: {describeRunStep(run)}.
          {warning !== null && <UntrustedText prefix=" " text={warning} className="max-md:hidden" />}
        </span>
      </p>
      <TextLink to={paths.maintenance(cluster, run.id)} look="inline" className="ml-auto shrink-0">
        View run
      </TextLink>
    </section>
  );
}
