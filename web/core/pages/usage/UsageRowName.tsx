import { qualifiedName } from '~domain/instances/instance-name.ts';
import { Swatch } from '#web/core/components/charts/Swatch.tsx';
import { useChartLink } from '#web/core/url/chart-window.ts';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { Button } from '#web/ui/Button.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { type NamedUsage, type UsageRow, linkStepOf } from './usage-rows.ts';
import { SHOWN, useUsageScope } from './usage-scope.ts';

type UsageRowNameProps = { row: UsageRow; timesMs: readonly number[]; selected: number | null };

type InstanceNameProps = {
  instance: Omit<NamedUsage, 'usage' | 'means'>;
  atMs?: number | undefined;
  memberClass?: string;
};

export function InstanceName({ instance, atMs, memberClass = '' }: InstanceNameProps) {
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
          <span className={memberClass}>
            <UntrustedText prefix=" on " text={instance.member ?? null} />
          </span>
        )}
      </span>
    </span>
  );
}

export function UsageRowName({ row, timesMs, selected }: UsageRowNameProps) {
  const [, setListed] = useParam(SHOWN);
  const step = linkStepOf(row, selected);
  return (
    <span className="flex items-baseline gap-2">
      <Swatch color={row.color} />
      {row.kind === 'instance' && (
        <InstanceName instance={row.instance} atMs={step === null ? undefined : timesMs[step]} />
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
