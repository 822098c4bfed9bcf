import { useQuery } from '@tanstack/react-query';
import { alertsQuery } from '#web/core/api/alerts.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { useIsOperator } from '#web/core/components/incidents/useIsOperator.ts';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { EndSilenceButton } from '../components/EndSilenceButton.tsx';
import { hasExpired, isActive } from '../components/silence-state.ts';
import { SilencePeriod, SilenceSubject } from '../components/SilenceText.tsx';
import { useStaleness } from './useStaleness.tsx';

export function SilencesPanel() {
  const nowMs = useNow('live');
  const isOperator = useIsOperator();
  const query = useQuery(alertsQuery());
  const { note } = useStaleness(query);
  const silences = query.data?.silences.filter((each) => !hasExpired(each, nowMs));
  return (
    <Panel title="Silences">
      {note}
      {silences?.length === 0 &&
        (isOperator ? (
          <EmptyState title="No silences">A silence pauses notifications during planned work.</EmptyState>
        ) : (
          <EmptyState
            title="Only operators can see silences"
            action={<DocLink page="access#roles">About roles</DocLink>}
          />
        ))}
      {silences !== undefined && silences.length > 0 && (
        <ul className="divide-y divide-line">
          {silences.map((silence) => (
            <li key={silence.id} className="flex flex-wrap items-start gap-x-3 gap-y-1 px-5 py-2.5">
              <div className="min-w-0 flex-1 wrap-anywhere">
                <p>
                  <SilenceSubject of={silence} />
                  <UntrustedText prefix=": " text={silence.why} />
                </p>
                <p className="text-sm text-soft">
                  {isActive(silence, nowMs) ? 'Active' : 'Scheduled'}{' '}
                  <SilencePeriod of={silence} nowMs={nowMs} />
                  <UntrustedText prefix=", set by " text={silence.by} />
                </p>
              </div>
              <EndSilenceButton silence={silence} />
            </li>
          ))}
        </ul>
      )}
    </Panel>
  );
}
