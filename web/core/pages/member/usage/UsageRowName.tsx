import { Swatch } from '#web/core/components/charts/Swatch.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useMember } from '../member-context.tsx';
import { type UsageRow, linkStepOf } from './usage-rows.ts';

type UsageRowNameProps = { row: UsageRow; timesMs: readonly number[]; selected: number | null };

export function UsageRowName({ row, timesMs, selected }: UsageRowNameProps) {
  const { cluster, member } = useMember();
  const step = linkStepOf(row, selected);
  const paths = usePaths(step === null ? undefined : timesMs[step]);
  return (
    <span className="flex items-baseline gap-2">
      <Swatch color={row.color} />
      {row.kind === 'instance' && (
        <span className="min-w-0 wrap-anywhere">
          <TextLink
            to={paths.instance(cluster, row.instance.project, row.instance.name)}
            look="name"
            className="font-semibold"
          >
            <UntrustedText text={row.label} />
          </TextLink>
          <span className="text-faint">
            {row.instance.type === 'virtual-machine' && ' VM'}
            {row.instance.gone !== undefined && ` (${row.instance.gone})`}
          </span>
        </span>
      )}
      {row.kind === 'others' && (
        <TextLink to={paths.member(cluster, member.server_name, 'instances')}>{row.label}</TextLink>
      )}
      {row.kind === 'rest' && <span className="text-soft">{row.label}</span>}
    </span>
  );
}
