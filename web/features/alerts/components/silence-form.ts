import { HOUR_MS } from '~domain/time.ts';
import { type Recurrence, type SilenceDraft, WEEKDAYS } from '~wire/alerts.ts';
import type { Incident } from '~wire/incident.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import { parseDateTimeValue } from '#web/lib/time/date-time-value.ts';
import type { Zone } from '#web/lib/time/instant.ts';

/** The user selects whatever the scope leaves open. The subject of an `incident` is the default. */
export type SilenceScope = {
  cluster?: string;
  member?: string;
  instance?: InstanceRef;
  incident?: string;
};

/** Returns the instance or the member that all open problems are about, if there is one. */
export function subjectOf({
  problems,
}: Pick<Incident, 'problems'>): Pick<SilenceScope, 'member' | 'instance'> {
  const open = problems.filter(({ endedAtMs }) => endedAtMs === null).map(({ subject }) => subject);
  const [first] = open;
  if (!first?.member || open.some(({ member }) => member !== first.member)) return {};
  const { kind, name, project = 'default', member } = first;
  const isOne = open.every(
    (each) => each.kind === kind && each.name === name && each.project === first.project,
  );
  return isOne && kind === 'instance' && name !== null ? { member, instance: { project, name } } : { member };
}

/** An empty `cluster` or `member` means all. A null `start` means now, and a null `hours` selects `end`. */
export type SilenceForm = {
  cluster: string;
  member: string;
  start: string | null;
  hours: number | null;
  end: string;
  /** Replaces `start`, `hours` and `end`. The proxy validates it. */
  repeat?: Recurrence | undefined;
  why: string;
};

type SilenceFormResult =
  | { draft: SilenceDraft; errors: null }
  | { draft: null; errors: { start?: string; end?: string } };

export function readSilenceForm(
  form: SilenceForm,
  instance: InstanceRef | undefined,
  zone: Zone,
  nowMs: number,
): SilenceFormResult {
  const scope = {
    cluster: form.cluster || null,
    member: form.member.trim() || null,
    ...(instance !== undefined && { instance: { project: instance.project, name: instance.name } }),
    why: form.why.trim(),
  };
  if (form.repeat !== undefined) return { draft: { ...scope, repeat: form.repeat }, errors: null };
  const start = form.start === null ? null : parseDateTimeValue(form.start, zone, 'start');
  if (start?.atMs === null) return { draft: null, errors: { start: start.error } };
  const fromMs = start?.atMs ?? nowMs;
  const end =
    form.hours === null
      ? parseDateTimeValue(form.end, zone, 'end')
      : { atMs: fromMs + form.hours * HOUR_MS, error: null };
  if (end.error !== null) return { draft: null, errors: { end: end.error } };
  if (end.atMs <= fromMs) return { draft: null, errors: { end: 'The end must be after the start.' } };
  if (end.atMs <= nowMs) {
    const field = form.hours === null ? 'end' : 'start';
    return { draft: null, errors: { [field]: 'The silence would end in the past.' } };
  }
  return { draft: { ...scope, fromMs, toMs: end.atMs }, errors: null };
}

export const nightlyIn = (zone: Zone): Recurrence => ({
  weekdays: [...WEEKDAYS],
  time: '02:00',
  durationMinutes: 60,
  timeZone: new Intl.DateTimeFormat('en', zone === 'local' ? {} : { timeZone: zone }).resolvedOptions()
    .timeZone,
});
