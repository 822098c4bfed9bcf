import { useMutation } from '@tanstack/react-query';
import { HOUR_MS } from '~domain/time.ts';
import type { Silence } from '~wire/alerts.ts';
import type { ClusterSettings } from '~wire/settings.ts';
import { addSilence, endSilence } from '../../api/alerts.ts';
import { Timestamp } from '../../components/Timestamp.tsx';
import { Button } from '../../ui/Button.tsx';
import { Failure } from '../../ui/Failure.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { ClusterField, control, formValues } from './fields.tsx';

type SilencesProps = { silences: readonly Silence[]; clusters: readonly ClusterSettings[]; nowMs: number };

/** Creates and lists silences, which suppress alert notifications during maintenance. */
export function Silences({ silences, clusters, nowMs }: SilencesProps) {
  const addMutation = useMutation(addSilence());
  const endMutation = useMutation(endSilence());
  const add = (form: HTMLFormElement): void => {
    const values = formValues(form);
    const start = values.get('from') || null;
    const fromMs = start === null ? nowMs : new Date(start).getTime();
    addMutation.mutate(
      {
        cluster: values.get('cluster') || null,
        member: values.get('member') || null,
        fromMs,
        toMs: fromMs + Number(values.get('hours')) * HOUR_MS,
        why: values.get('why') ?? '',
      },
      { onSuccess: () => form.reset() },
    );
  };
  return (
    <section aria-label="Silences" className="flex flex-col gap-3 border-t border-line pt-3">
      <h3 className="text-base font-semibold">Silence alerts</h3>
      <form
        className="flex flex-wrap items-end gap-x-4 gap-y-3"
        onSubmit={(event) => {
          event.preventDefault();
          add(event.currentTarget);
        }}
      >
        <label className="flex min-w-0 flex-col gap-1">
          Cluster <ClusterField clusters={clusters} />
        </label>
        <label className="flex flex-col gap-1">
          Member
          <input name="member" placeholder="all" autoComplete="off" className={`${control} w-48`} />
        </label>
        <label className="flex flex-col gap-1">
          Start (local time, default now)
          <input name="from" type="datetime-local" className={control} />
        </label>
        <label className="flex flex-col gap-1">
          Duration{' '}
          <select name="hours" defaultValue="1" className={control}>
            <option value="1">1 hour</option>
            <option value="4">4 hours</option>
            <option value="24">1 day</option>
            <option value="168">1 week</option>
          </select>
        </label>
        <label className="flex flex-col gap-1">
          Reason <input name="why" maxLength={200} autoComplete="off" className={`${control} w-48`} />
        </label>
        <Button type="submit" disabled={addMutation.isPending}>
          Silence
        </Button>
      </form>
      <Failure of={addMutation.error ?? endMutation.error} />
      {silences.length > 0 && (
        <ul aria-label="Silences" className="border-t border-line">
          {silences.map((silence) => (
            <li key={silence.id} className="flex flex-wrap items-baseline gap-x-6 border-b border-line py-2">
              <span className="min-w-0 flex-1 basis-64 break-words">
                <UntrustedText
                  text={silence.member ?? silence.cluster ?? 'all clusters'}
                  className="font-semibold"
                />
                <UntrustedText prefix=": " text={silence.why} />
              </span>
              <span className="text-soft">
                <Timestamp atMs={silence.fromMs} nowMs={nowMs} /> to{' '}
                <Timestamp atMs={silence.toMs} nowMs={nowMs} />
                <UntrustedText prefix=", by " text={silence.by} />
              </span>
              <Button look="small" onClick={() => endMutation.mutate(silence)}>
                End silence
              </Button>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
