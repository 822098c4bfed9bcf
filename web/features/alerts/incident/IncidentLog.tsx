import { useMutation, useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { includesTotalOutage, lookOf } from '~domain/verdict/look.ts';
import type { Note } from '~wire/history.ts';
import type { IncidentResponse, Delivery } from '~wire/incident.ts';
import { addNote } from '#web/core/api/actions.ts';
import { notesQuery } from '#web/core/api/notes.ts';
import { useIsOperator } from '#web/core/components/incidents/useIsOperator.ts';
import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { useDisplay } from '#web/core/url/display.tsx';
import { pagePaths, usePaths } from '#web/core/url/paths.ts';
import { DeletedNotice } from '#web/features/notes/DeletedNotice.tsx';
import { readDraft } from '#web/features/notes/draft.ts';
import { NoteBody } from '#web/features/notes/NoteBody.tsx';
import { NoteEditor } from '#web/features/notes/NoteEditor.tsx';
import { notesRangeOf, notesWithin } from '#web/features/notes/notes-range.ts';
import { incidentPins } from '#web/features/notes/pins.ts';
import { useReturnFocus } from '#web/features/notes/useReturnFocus.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { formatClockOn } from '#web/lib/time/instant.ts';
import { rangeParams } from '#web/lib/url.ts';
import { Button } from '#web/ui/Button.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { rangeOf, withMargin } from './incident-range.ts';
import {
  type LogLinks,
  changeEntry,
  earlierEntry,
  historyEntry,
  noteEntry,
  withDeliveries,
  otherChangesEntry,
} from './log-entries.tsx';
import { Rows } from './Rows.tsx';
import type { LoadedReview } from './useReview.ts';

const MAX_ENTRIES = 100;

type IncidentLogProps = { incident: IncidentResponse; review: LoadedReview; nowMs: number };

export function IncidentLog({ incident, review: { data, error }, nowMs }: IncidentLogProps) {
  const { id, cluster, history, deliveries, startedAtMs, endedAtMs } = incident;
  const [display, paths, isOperator] = [useDisplay(), usePaths(), useIsOperator()];
  const range = rangeOf(incident, nowMs);
  const bounds = withMargin(range, nowMs);
  const notes = useQuery(notesQuery(cluster, notesRangeOf(bounds), true, id));
  const [removed, setRemoved] = useState<Note | null>(null);
  const pins = incidentPins(range, endedAtMs === null);
  const adding = useMutation(addNote(cluster));
  const [isWriting, setWriting] = useState(() => readDraft(id) !== null);
  const addButton = useReturnFocus(isWriting);
  // An open incident's own history is available even if the store is not.
  const changes = error === null ? data?.log : undefined;
  const isLoading = data === undefined && error === null;
  const links: LogLinks = {
    time: (atMs) => formatClockOn(atMs, display.zone, startedAtMs),
    pathOf: ({ project, name }, atMs) => pagePaths(display, atMs).instance(cluster, project, name),
  };
  const own = withDeliveries(
    [
      ...(changes ?? []).map((each) => changeEntry(each, links)),
      ...history
        .filter(
          ({ kind }) => (!changes && !isLoading) || ['acknowledged', 'flapping', 'silenced'].includes(kind),
        )
        .map((each) => historyEntry(each, links)),
      ...(notes.data ?? [])
        // A deleted note stays while it is being edited, so that its editor can show the conflict.
        .filter((note) => !note.deleted || readDraft(`${cluster} ${note.id} revision`) !== null)
        .filter((note) => note.incident === id || notesWithin([note], bounds).length > 0)
        .map((note) =>
          noteEntry(
            note,
            pagePaths(display, note.fromMs).timeline(cluster, { period: bounds }),
            <NoteBody
              key={note.id}
              {...{ cluster, note, nowMs }}
              pins={new Map([['kept', { fromMs: note.fromMs, toMs: note.toMs }], ...pins])}
              onRemoved={setRemoved}
            />,
          ),
        ),
    ],
    isLoading ? [] : deliveries,
  );
  const earlier = (data?.earlierChanges ?? []).map((each) => earlierEntry(each, incident, links));
  const others = [data?.otherChanges, data?.otherLaterChanges].flatMap((period) =>
    period === undefined ? [] : otherChangesEntry(period, paths.activity(cluster, rangeParams(period))),
  );
  const entries = [...earlier, ...others, ...own].toSorted((a, b) => a.atMs - b.atMs);
  const marked = entries.filter(({ level }) => level !== null);
  const emphasized = [marked[0], endedAtMs === null ? undefined : marked.at(-1)];
  const preview = entries.filter(
    (each, index) => index < MAX_ENTRIES || each.deliveries?.some(isUndelivered),
  );
  const isAboutOutage = (keys: readonly string[]): boolean =>
    includesTotalOutage(incident.problems.filter(({ key }) => keys.includes(key)));
  const tools = (
    <p className="ml-auto flex items-center gap-4 text-sm text-soft">
      {deliveries.length === 0 && 'No notifications were sent'}
      <Button
        look="tool"
        ref={addButton}
        disabled={isWriting || !isOperator}
        title={isOperator ? undefined : 'Only operators can add notes'}
        onClick={() => setWriting(true)}
      >
        Add note
      </Button>
    </p>
  );
  return (
    <Panel title="Log" tools={tools}>
      {isWriting && (
        <div className="border-b border-line px-5 py-3">
          <NoteEditor
            draftKey={id}
            label="New note"
            initial=""
            pins={pins}
            saving={adding.isPending}
            error={adding.error?.message ?? null}
            nowMs={nowMs}
            onSave={async (text, submission) => {
              const added = await adding.mutateAsync({ text, ...submission, incident: id }).catch(() => null);
              setWriting(added === null);
              return added !== null;
            }}
            onCancel={() => {
              adding.reset();
              setWriting(false);
            }}
          />
        </div>
      )}
      {removed !== null && <DeletedNotice cluster={cluster} note={removed} onDone={() => setRemoved(null)} />}
      {notes.error !== null && <p className="px-5 pt-3">Could not load notes: {notes.error.message}</p>}
      <Rows
        items={entries}
        preview={preview}
        className="grid grid-cols-[auto_minmax(0,1fr)] gap-x-4 px-5 py-2 md:gap-x-6"
        footerClassName="border-t border-line px-5 py-2"
      >
        {(entry, index) => {
          const { atMs, visibleAtMs = atMs, level, body, isUntimed = false } = entry;
          return (
            <li
              key={entry.key ?? index}
              className="col-span-full grid grid-cols-subgrid items-baseline py-1 leading-6"
            >
              {!isUntimed && (
                <TextLink
                  to={pagePaths(display, Math.ceil(visibleAtMs)).cluster(cluster)}
                  className="max-md:max-w-24"
                >
                  <span className="sr-only">Dashboard at </span>
                  {links.time(atMs)}
                </TextLink>
              )}
              <div className="col-start-2 wrap-anywhere">
                {level !== null && (
                  <StatusShape
                    shape={LEVEL_STYLES[lookOf(level, isAboutOutage(entry.problems))].shape}
                    className="mr-1.5 inline size-3 align-[-0.06em]"
                  />
                )}
                {emphasized.includes(entry) ? <strong className="font-semibold">{body}</strong> : body}
                <Deliveries
                  deliveries={entry.deliveries ?? []}
                  time={(ms) => formatClockOn(ms, display.zone, atMs)}
                />
              </div>
            </li>
          );
        }}
      </Rows>
    </Panel>
  );
}

const isUndelivered = ({ state, error }: Delivery): boolean => state !== 'delivered' || error !== null;

type DeliveriesProps = { deliveries: readonly Delivery[]; time(atMs: number): string };

/** Follows an entry of the log. Channels with the same result are listed together. */
function Deliveries({ deliveries, time }: DeliveriesProps) {
  const resultOf = ({ state, atMs, finishedAtMs, error }: Delivery): string =>
    state === 'delivered'
      ? `notified at ${time(finishedAtMs ?? atMs)}${error === null ? '' : `, except ${error}`}`
      : `${state === 'failed' ? 'not notified' : 'not notified yet'}${error === null ? '' : `: ${error}`}`;
  return [...Map.groupBy(deliveries, resultOf)].map(([result, same]) => (
    <span key={result} className={same.some(isUndelivered) ? 'font-medium text-attention' : 'text-faint'}>
      <UntrustedText
        prefix=" · "
        text={[...new Set(same.map(({ channel }) => channel ?? 'a channel'))].join(', ')}
      />{' '}
      <UntrustedText text={result} full />
    </span>
  ));
}
