import { useMutation, useQuery } from '@tanstack/react-query';
import { useId, useState } from 'react';
import { HOUR_MS } from '~domain/time.ts';
import { addSilence } from '#web/core/api/alerts.ts';
import { incidentQuery } from '#web/core/api/incidents.ts';
import { useNow, useReadClock, useViewer } from '#web/core/api/live-context.tsx';
import { clusterQuery, clustersQuery } from '#web/core/api/queries.ts';
import { useIsStandalone } from '#web/core/components/useIsStandalone.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatDateTimeValue } from '#web/lib/time/date-time-value.ts';
import { DateTimeField } from '#web/ui/DateTimeField.tsx';
import { Field, Input, Select } from '#web/ui/Field.tsx';
import { FormDialog } from '#web/ui/FormDialog.tsx';
import { Loading } from '#web/ui/Toast.tsx';
import { RecurrenceFields } from './RecurrenceFields.tsx';
import {
  type SilenceForm,
  type SilenceScope,
  nightlyIn,
  readSilenceForm,
  subjectOf,
} from './silence-form.ts';
import { SilencePeriod, SilenceSubject } from './SilenceText.tsx';

const DURATIONS = [
  { hours: 1, label: '1 hour' },
  { hours: 4, label: '4 hours' },
  { hours: 24, label: '1 day' },
  { hours: 168, label: '1 week' },
] as const;

type SilenceDialogProps = { scope: SilenceScope; onClose(): void };

export function SilenceDialog({ scope, onClose }: SilenceDialogProps) {
  const { data, isLoading } = useQuery({
    ...incidentQuery(scope.incident ?? ''),
    enabled: scope.incident !== undefined,
  });
  return isLoading ? (
    <Loading />
  ) : (
    <SilenceFields scope={scope} subject={data ? subjectOf(data) : scope} onClose={onClose} />
  );
}

function SilenceFields({ scope, subject: current, onClose }: SilenceDialogProps & { subject: SilenceScope }) {
  // The incident can change while the dialog is open.
  const [subject] = useState(current);
  const [isWidened, setWidened] = useState(false);
  const instance = isWidened ? undefined : subject.instance;
  const zone = useZone();
  const nowMs = useNow('live');
  const readClock = useReadClock();
  const clusters = useQuery(clustersQuery()).data?.clusters ?? [];
  const isLimited = useViewer()?.isLimited === true;
  const request = useMutation(addSilence());
  const inOneHour = formatDateTimeValue(nowMs + HOUR_MS, zone);
  const [form, setForm] = useState<SilenceForm>({
    cluster: scope.cluster ?? clusters[0]?.key ?? '',
    member: subject.instance ? '' : (subject.member ?? ''),
    start: null,
    hours: 1,
    end: inOneHour,
    why: '',
  });
  const isStandalone = useIsStandalone(form.cluster);
  const [submitted, setSubmitted] = useState<{ form: SilenceForm; atMs: number } | null>(null);
  const change = (fields: Partial<SilenceForm>): void => setForm({ ...form, ...fields });
  const result = readSilenceForm(form, instance, zone, nowMs);
  const errors = submitted === null ? null : result.errors;
  const submit = (): void => {
    // A retry keeps its start, so that the proxy recognizes a request whose response was lost.
    const atMs = submitted?.form === form ? submitted.atMs : readClock();
    setSubmitted({ form, atMs });
    const { draft } = readSilenceForm(form, instance, zone, atMs);
    if (draft !== null) request.mutate(draft, { onSuccess: onClose });
  };
  return (
    <FormDialog
      title="Silence notifications"
      submitLabel="Silence"
      request={request}
      onSubmit={submit}
      onClose={onClose}
    >
      <div className="grid items-start gap-4 sm:grid-cols-2">
        {scope.cluster === undefined && (
          <Field label="Cluster">
            {(props) => (
              <Select
                {...props}
                value={form.cluster}
                onChange={({ target }) => change({ cluster: target.value, member: '' })}
              >
                {clusters.map(({ key, name }) => (
                  <option key={key} value={key}>
                    {name}
                  </option>
                ))}
                {!isLimited && <option value="">All clusters</option>}
              </Select>
            )}
          </Field>
        )}
        {scope.incident !== undefined && subject.instance !== undefined && (
          <Field label="Subject">
            {(props) => (
              <Select
                {...props}
                value={isWidened ? 'all' : 'instance'}
                onChange={({ target }) => {
                  setWidened(target.value === 'all');
                  change({ member: '' });
                }}
              >
                <option value="instance">Only this instance</option>
                <option value="all">{isStandalone ? 'The whole server' : 'A member or the cluster'}</option>
              </Select>
            )}
          </Field>
        )}
        {scope.member === undefined && instance === undefined && !isStandalone && (
          <MemberField form={form} onChange={(member) => change({ member })} />
        )}
        <Field label="Start" className="sm:col-start-1">
          {(props) => (
            <Select
              {...props}
              value={form.repeat === undefined ? (form.start === null ? 'now' : 'later') : 'repeat'}
              onChange={({ target }) =>
                change({
                  start: target.value === 'later' ? inOneHour : null,
                  repeat: target.value === 'repeat' ? nightlyIn(zone) : undefined,
                })
              }
            >
              <option value="now">Now</option>
              <option value="later">At a set time</option>
              <option value="repeat">Recurring</option>
            </Select>
          )}
        </Field>
        {form.start !== null && (
          <DateTimeField
            label="Start time"
            zone={zone}
            value={form.start}
            error={errors?.start}
            onChange={(start) => change({ start })}
          />
        )}
        {form.repeat === undefined ? (
          <Field label="Duration" className="sm:col-start-1">
            {(props) => (
              <Select
                {...props}
                value={form.hours ?? ''}
                onChange={({ target }) => change({ hours: Number(target.value) || null })}
              >
                {DURATIONS.map(({ hours, label }) => (
                  <option key={hours} value={hours}>
                    {label}
                  </option>
                ))}
                <option value="">Until a set time</option>
              </Select>
            )}
          </Field>
        ) : (
          <RecurrenceFields value={form.repeat} onChange={(repeat) => change({ repeat })} />
        )}
        {form.repeat === undefined && form.hours === null && (
          <DateTimeField
            label="End time"
            zone={zone}
            value={form.end}
            error={errors?.end}
            onChange={(end) => change({ end })}
          />
        )}
        <Field label="Reason" className="sm:col-span-2">
          {(props) => (
            <Input
              {...props}
              maxLength={200}
              placeholder="Optional"
              value={form.why}
              onChange={({ target }) => change({ why: target.value })}
            />
          )}
        </Field>
      </div>
      {result.draft !== null && (
        <p className="wrap-anywhere text-soft">
          No new alerts about <SilenceSubject of={result.draft} />{' '}
          <SilencePeriod of={result.draft} nowMs={nowMs} />. Problems that remain are reported afterward.
        </p>
      )}
    </FormDialog>
  );
}

type MemberFieldProps = { form: SilenceForm; onChange(member: string): void };

/** A text input with suggestions, because a cluster can have too many members for a menu. */
function MemberField({ form: { cluster, member }, onChange }: MemberFieldProps) {
  const listId = useId();
  const { data } = useQuery({ ...clusterQuery(cluster), enabled: cluster !== '' });
  const names = (data?.snapshot.members ?? []).map((each) => each.server_name);
  return (
    <Field label="Member" hint={cluster === '' ? 'Select a cluster to silence one member.' : undefined}>
      {(props) => (
        <>
          <Input
            {...props}
            list={listId}
            placeholder="All members"
            spellCheck={false}
            disabled={cluster === ''}
            value={member}
            onChange={({ target }) => onChange(target.value)}
          />
          <datalist id={listId}>
            {names.map((name) => (
              <option key={name} value={name}>
                {name}
              </option>
            ))}
          </datalist>
        </>
      )}
    </Field>
  );
}
