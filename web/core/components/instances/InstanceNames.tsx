import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { Instance } from '~wire/instance.ts';
import type { ClusterSnapshot, Member, PartState } from '~wire/snapshot.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { shortenNames, textWidthRem } from '#web/lib/text/short-names.ts';
import { formatRelative } from '#web/lib/time/relative.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { ShortNamesContext, UntrustedText } from '#web/ui/UntrustedText.tsx';
import { StatusShape } from '../StatusShape.tsx';
import { useDashboard } from '../useDashboard.ts';
import { findingsOf } from './findings.ts';
import {
  type InstanceRow,
  describeLastStatus,
  shownStatus,
  sortByImportance,
  toRows,
} from './instance-rows.ts';
import { InstanceLink } from './InstanceLink.tsx';
import { InstanceShape } from './InstanceStatus.tsx';

type InstanceNamesProps = {
  member: Member;
  /** The instances on the member. */
  instances: readonly Instance[];
  part: PartState | undefined;
  snapshot: ClusterSnapshot;
  nowMs: number;
  max: number;
  /** Limits the names to one line of this width. */
  widthRem?: number;
};

/** The icon and the gaps around a name. */
const BESIDE_NAME_REM = 2;
const MORE_LINK_REM = 1.5;

/** The first name is always shown. */
function countFitting(names: readonly string[], widthRem: number): number {
  let usedRem = 0;
  const tooWide = names.findIndex((name, index) => {
    usedRem += textWidthRem(name) + BESIDE_NAME_REM;
    return index > 0 && usedRem + (index < names.length - 1 ? MORE_LINK_REM : 0) > widthRem;
  });
  return tooWide < 0 ? names.length : tooWide;
}

/**
 * Names a member's instances: those with a problem first, then the running ones. Among them, those with the
 * highest memory limits lead, because the overview does not load their usage. It renders flex items.
 */
export function InstanceNames({
  member,
  instances,
  part,
  snapshot,
  nowMs,
  max,
  widthRem = Infinity,
}: InstanceNamesProps) {
  const paths = usePaths();
  const { briefing } = useDashboard(snapshot.cluster.key);
  const rankOf = ({ down, problem, status, lastKnown }: InstanceRow): number =>
    (down ?? problem) || (lastKnown?.status ?? status) === 'Error'
      ? 0
      : (lastKnown?.status ?? status) === 'Stopped'
        ? 2
        : 1;
  const rows = toRows(instances, [], findingsOf(snapshot, briefing, part, nowMs));
  const sorted = sortByImportance(rows).toSorted((a, b) => rankOf(a) - rankOf(b));
  const names = sorted.map(qualifiedName);
  const shown = Math.min(max, countFitting(names, widthRem));
  const more = sorted.length - shown;
  return (
    <ShortNamesContext value={shortenNames(names, widthRem - BESIDE_NAME_REM - MORE_LINK_REM)}>
      {sorted.slice(0, shown).map((each) => {
        const status = shownStatus(each);
        const last = status === 'Unknown' && each.lastKnown;
        const age =
          last && !each.isUndated ? ` ${formatRelative(last.atMs, Math.max(nowMs, last.atMs))}` : '';
        return (
          <span
            key={qualifiedName(each)}
            title={last ? `${status}, ${describeLastStatus(last.status)}${age}` : status}
            className="relative flex min-w-0 items-center gap-1.5"
          >
            {status !== 'Unknown' && rankOf(each) === 0 ? (
              <StatusShape shape={status === 'Running' ? 'attention' : 'offline'} className="size-3" />
            ) : (
              <InstanceShape status={status} />
            )}
            <InstanceLink
              instance={each}
              cluster={snapshot.cluster.key}
              label={qualifiedName(each)}
              className="one-line -outline-offset-2"
            />
            <UntrustedText text={status} className="sr-only" />
          </span>
        );
      })}
      {more > 0 && (
        <TextLink
          to={paths.member(snapshot.cluster.key, member.server_name, 'instances')}
          aria-label={`+${more} more`}
          className="relative min-w-6 shrink-0 -outline-offset-2"
        >
          +{more}
        </TextLink>
      )}
    </ShortNamesContext>
  );
}
