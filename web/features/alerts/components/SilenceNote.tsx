import { useQuery } from '@tanstack/react-query';
import type { Silence } from '~wire/alerts.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import { alertsQuery } from '#web/core/api/alerts.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { Badge } from '#web/ui/Badge.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { EndSilenceButton } from './EndSilenceButton.tsx';
import { hasExpired, isActive } from './silence-state.ts';
import { SilencePeriod, SilenceSubject } from './SilenceText.tsx';

const POLL_INTERVAL_MS = 30_000;

/** For an instance, `member` is the member that hosts it. */
type Subject = { cluster: string; member: string | null; instance?: InstanceRef };

function covers({ cluster, member, instance }: Silence, subject: Subject): boolean {
  if (cluster !== null && cluster !== subject.cluster) return false;
  if (instance === undefined) return member === null || member === subject.member;
  return instance.project === subject.instance?.project && instance.name === subject.instance.name;
}

/** Lists the active and scheduled silences that apply to a member or instance, or to any of `others`. */
export function SilenceNote({ others = [], ...subject }: Subject & { others?: readonly Subject[] }) {
  const nowMs = useNow('live');
  const live = useAt() === 'live';
  const { data, error } = useQuery({ ...alertsQuery(), refetchInterval: POLL_INTERVAL_MS, enabled: live });
  const silences = (data?.silences ?? []).filter(
    (each) => !hasExpired(each, nowMs) && [subject, ...others].some((one) => covers(each, one)),
  );
  if (!live || silences.length === 0) return null;
  return (
    <ul aria-label="Silences" className="mt-1.5 flex flex-col gap-2 border-t border-line pt-3">
      {silences.map((silence) => (
        <li key={silence.id} className="flex flex-wrap items-center gap-x-3 gap-y-1">
          <Badge>{isActive(silence, nowMs) ? 'Silenced' : 'Silence scheduled'}</Badge>
          <span className="min-w-0 flex-[1_1_16rem] wrap-anywhere text-soft">
            {error !== null && 'Last known: '}
            No new alerts about <SilenceSubject of={silence} /> <SilencePeriod of={silence} nowMs={nowMs} />
            <UntrustedText prefix=", set by " text={silence.by} />
            <UntrustedText prefix=": " text={silence.why} />
          </span>
          <EndSilenceButton silence={silence} />
        </li>
      ))}
    </ul>
  );
}
