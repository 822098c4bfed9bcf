import { isStandalone } from '~domain/members/standalone.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { describeVersions } from '#web/lib/status/member-version.ts';
import type { MemberContextValue } from './member-context.tsx';

/** Whether the band sums up a healthy standalone server. Otherwise, the panels below it have those facts. */
export const hasServerSummary = ({ view, briefing }: MemberContextValue): boolean =>
  isStandalone(view.snapshot) && briefing[0]?.level === 'ok';

/** For example "Incus 6.0.4, up for 203 days." Empty if the version is unknown. */
export function describeServer({ view, member, nowMs }: MemberContextValue): string {
  const version = describeVersions(view.snapshot, [member]);
  if (version === null) return '';
  const bootAtMs = member.host?.bootAtMs ?? null;
  return bootAtMs === null ? `${version}.` : `${version}, up for ${formatDuration(nowMs - bootAtMs)}.`;
}
