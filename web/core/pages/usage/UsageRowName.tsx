import { qualifiedName } from '~domain/instances/instance-name.ts';
import { Swatch } from '#web/core/components/charts/Swatch.tsx';
import type { TimeCursor } from '#web/core/components/charts/useTimeCursor.ts';
import { useChartLink } from '#web/core/url/chart-window.ts';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button } from '#web/ui/Button.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import {
  type NamedUsage,
  type Peak,
  type UsageRow,
  type UsageRows,
  describeMembers,
  linkStepOf,
  periodOfStep,
} from './usage-rows.ts';
import { SHOWN, useUsageScope } from './usage-scope.ts';

type UsageRowNameProps = { row: UsageRow; usage: UsageRows; cursor: TimeCursor };

type InstanceNameProps = {
  instance: Omit<NamedUsage, 'usage' | 'means'>;
  atMs?: number | undefined;
  /** The time of the values beside the name. The default is the whole range. */
  period?: Bounds | undefined;
  memberClass?: string;
};

/** Reserves the room for all members, so that the rows hold still while the cursor passes a move. */
const KEEPS_HEIGHT =
  'grid! *:col-start-1 *:row-start-1 before:invisible before:col-start-1 before:row-start-1 before:content-[attr(data-longest)]';

export function InstanceName({ instance, atMs, period, memberClass = '' }: InstanceNameProps) {
  const { cluster, member } = useUsageScope();
  const [paths, withRange] = [usePaths(atMs ?? instance.existedAtMs), useChartLink()];
  return (
    <span className="min-w-0 wrap-anywhere">
      <TextLink
        to={withRange(paths.instance(cluster, instance.project, instance.name))}
        look="name"
        className="font-semibold"
      >
        <UntrustedText text={qualifiedName(instance)} />
      </TextLink>
      <span className="text-faint">
        {instance.type === 'virtual-machine' && ' VM'}
        {instance.gone !== undefined && ` (${instance.gone})`}
        {member === null && (
          <span
            data-longest={instance.members && `on ${describeMembers(instance)}`}
            className={`${memberClass} ${instance.members ? KEEPS_HEIGHT : ''}`}
          >
            <span>
              <UntrustedText prefix=" on " text={describeMembers(instance, period)} />
            </span>
          </span>
        )}
      </span>
    </span>
  );
}

/** Names the member that had a peak, if the instance was on several. */
export function PeakMember({ row, usage, peak }: { row: UsageRow; usage: UsageRows; peak: Peak }) {
  const { member } = useUsageScope();
  if (member !== null || row.kind !== 'instance' || row.instance.members === undefined) return null;
  return <UntrustedText prefix=" on " text={describeMembers(row.instance, periodOfStep(usage, peak))} />;
}

export function UsageRowName({ row, usage, cursor: { at, selected } }: UsageRowNameProps) {
  const [, setListed] = useParam(SHOWN);
  const step = linkStepOf(row, selected);
  return (
    <span className="flex items-baseline gap-2">
      <Swatch color={row.color} />
      {row.kind === 'instance' && (
        <InstanceName
          instance={row.instance}
          atMs={step === null ? undefined : usage.timesMs[step]}
          period={at === null ? undefined : periodOfStep(usage, { at })}
        />
      )}
      {row.kind === 'others' && (
        <Button look="link" onClick={() => setListed('all')} className="text-left whitespace-normal!">
          {row.label}
        </Button>
      )}
      {row.kind === 'rest' && <span className="text-soft">{row.label}</span>}
    </span>
  );
}
