import { Fragment } from 'react';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import { nameList } from '~domain/problems/phrases.ts';
import type { UsageBreakdown } from '~wire/breakdown.ts';
import { useChartLink } from '#web/core/url/chart-window.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { Button } from '#web/ui/Button.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useUsageScope } from './usage-scope.ts';

const FIGURE_NAMES = { cpu: 'CPU', memory: 'memory', processes: 'processes' };

type ReachedLimitsProps = { atLimit: UsageBreakdown['atLimit']; onShowAll(): void };

/** Names the instances that reached a limit during the range. Each link selects the last time at which it did. */
export function ReachedLimits({ atLimit: { count, instances }, onShowAll }: ReachedLimitsProps) {
  const { cluster } = useUsageScope();
  const [paths, withRange] = [usePaths(), useChartLink()];
  if (count === 0) return null;
  return (
    <p className="px-5 wrap-anywhere text-soft">
      <span className="font-medium text-attention">Reached a limit:</span>{' '}
      {instances.map(({ project, name, gone, existedAtMs, figures, lastAtMs }, index) => {
        const path = (existedAtMs === undefined ? paths : paths.at(existedAtMs)).instance(
          cluster,
          project,
          name,
        );
        return (
          <Fragment key={`${project}/${name} ${existedAtMs}`}>
            {index > 0 && ', '}
            <TextLink to={withRange(path, lastAtMs)} look="inline">
              <UntrustedText text={qualifiedName({ project, name })} />
            </TextLink>{' '}
            ({nameList(figures.map((figure) => FIGURE_NAMES[figure]))}
            {gone !== undefined && `; since ${gone}`})
          </Fragment>
        );
      })}
      {count > instances.length && (
        <>
          {' and '}
          <Button look="link" title="Show all instances" onClick={onShowAll} className="underline">
            {formatCount(count - instances.length)} more
          </Button>
        </>
      )}
    </p>
  );
}
