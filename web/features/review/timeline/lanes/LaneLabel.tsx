import { statusState } from '#web/core/components/lanes/lane-states.ts';
import { intervalAt } from '#web/core/components/lanes/member-lanes.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import type { TimelineView } from '#web/features/review/url/period.ts';
import { Button } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import type { SubjectLane } from './subject-lanes.ts';

type LaneLabelProps = { lane: SubjectLane; to: string; atMs: number; isLeader: boolean; view: TimelineView };

/** Names a lane. A member also has its state at `atMs`, on the button that expands its evidence. */
export function LaneLabel({ lane, to, atMs, isLeader, view }: LaneLabelProps) {
  const { name, subject, evidence, states, hasLeft } = lane;
  if (lane.isHeading)
    return (
      <span className="lane-name one-line text-sm font-semibold text-soft max-sm:pl-2">
        <UntrustedText text={name} />
      </span>
    );
  if (evidence !== undefined)
    return <span className="one-line pl-11 text-sm text-soft max-sm:pl-6">{evidence}</span>;
  const { shape, label } = intervalAt(states, atMs)?.value ?? statusState(null);
  const isMember = subject.kind === 'member';
  const isExpanded = view.expanded.includes(name);
  const role = isMember
    ? hasLeft
      ? 'left'
      : isLeader && 'leader'
    : subject.kind !== 'instance' && subject.kind;
  return (
    <>
      {isMember && (
        <Button
          look="ghost"
          aria-expanded={isExpanded}
          title="Server status and probe"
          onClick={() => view.toggleEvidence(name)}
          className="shrink-0 text-soft"
        >
          <Icon name={isExpanded ? 'chevron' : 'right'} className="size-3" />
          <StatusShape shape={shape ?? 'unknown'} className="size-3" />
          <UntrustedText text={`Evidence for ${name}: ${label}`} className="sr-only" />
        </Button>
      )}
      {/* The name has priority. If the role does not fit, it wraps onto a second line that is clipped. */}
      <span className="flex h-5 min-w-0 flex-1 flex-wrap items-center gap-x-2 gap-y-3 overflow-clip [overflow-clip-margin:4px] first:ml-11 max-sm:first:ml-6">
        <TextLink
          to={to}
          draggable={false}
          title={name}
          aria-label={name}
          look="name"
          className={`lane-name one-line max-w-full flex-auto ${isMember ? 'font-semibold' : ''}`}
        >
          <UntrustedText text={name} />
        </TextLink>
        {role && <span className="text-xs text-soft">{role}</span>}
      </span>
    </>
  );
}
