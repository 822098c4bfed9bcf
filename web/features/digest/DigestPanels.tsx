import { type ComponentProps, type MouseEvent, type ReactNode, lazy, useRef } from 'react';
import { DAY_MS } from '~domain/time.ts';
import type { DigestEvent } from '~wire/digest.ts';
import type { DigestProps, Slots } from '#web/core/components/slots.tsx';
import { UptimeSummary } from '#web/core/components/UptimeSummary.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { enumParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { useRemembered } from '#web/core/url/remembered.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { formatFull, formatInstant } from '#web/lib/time/instant.ts';
import { rangeParams } from '#web/lib/url.ts';
import { Choice } from '#web/ui/Choice.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { usePanelInUse } from '#web/ui/usePanelInUse.ts';
import { dayLabel } from './day-label.ts';
import { DigestLines } from './DigestLines.tsx';
import { daysOf, useDigest } from './useDigest.ts';
import { WorthALook, collectLooks } from './WorthALook.tsx';

const RANGES = ['1', '3', '7', '30'] as const;
const RANGE_LABELS = { 1: '24 h', 3: '3 d', 7: '7 d', 30: '30 d' };
const DAYS = enumParam('days', ['7', ...RANGES]);

const LatestActivity = lazy(async () => ({ default: (await import('./LatestActivity.tsx')).LatestActivity }));

const SECTION_ID = 'worth-a-look';
const BODY = 'flex flex-1 flex-col gap-2.5 px-5 py-3 wrap-anywhere';

/** Leads from the band to the list, which can be off the screen or on another tab. */
export function LookLink({ prefix, ...props }: ComponentProps<Slots['LookCount']>): ReactNode {
  const { cluster, board } = props;
  const [days] = useRemembered('days', DAYS, 'digestDays');
  const { digest, failure } = useDigest(props, days, false);
  const { count } = collectLooks(failure === undefined ? digest : undefined, board);
  const paths = usePaths();
  const showList = (event: MouseEvent): void => {
    const list = document.getElementById(SECTION_ID);
    if (list === null) return;
    event.preventDefault();
    list.scrollIntoView({ block: 'nearest' });
    list.focus({ preventScroll: true });
  };
  return (
    count > 0 && (
      <>
        {prefix}
        <TextLink
          look="subtle"
          to={cluster === undefined ? paths.home : paths.cluster(cluster)}
          onClick={showList}
        >
          {count === 1 ? '1 thing needs' : `${formatCount(count)} things need`} a look.
        </TextLink>
      </>
    )
  );
}

/** What is worth a look, and what happened in the chosen range. */
export function DigestPanels(props: DigestProps): ReactNode {
  const { cluster, availabilityOf, recording, nameOf, nowMs } = props;
  const [paths, zone, ref] = [usePaths(), useZone(), useRef<HTMLElement>(null)];
  const [days, setDays] = useRemembered('days', DAYS, 'digestDays');
  const { digest, failure } = useDigest(props, days, usePanelInUse(ref));
  const isReplaced = useAt() === 'live' && recording?.state === 'failing' && !recording.isHeld;
  // The title describes the lines, which stay until those of another range arrive.
  const shownDays = digest === undefined || isReplaced ? Number(days) : daysOf(digest);
  const problem = digest
    ? `Not updated since ${formatInstant(digest.toMs, zone, nowMs)}.`
    : 'Failed to load.';
  const status =
    failure !== undefined ? (
      <p className="text-soft">{`${problem} ${failure}`.trim()}</p>
    ) : (
      !digest && (
        <p data-awaited className="text-soft">
          Loading…
        </p>
      )
    );
  const dayOf = ({ atMs }: DigestEvent): ReactNode => (
    <time dateTime={new Date(atMs).toISOString()} title={formatFull(atMs, zone)}>
      {dayLabel(atMs, zone, nowMs)}
    </time>
  );
  const period = { fromMs: nowMs - Number(days) * DAY_MS, toMs: nowMs };
  const tools = (
    <>
      <Choice
        label="Range of the digest"
        options={RANGES}
        labels={RANGE_LABELS}
        selected={days}
        onSelect={setDays}
        className="ml-auto"
      />
      <TextLink
        to={paths.activity(
          cluster,
          days === '3' ? rangeParams(period) : { range: days === '1' ? '24h' : `${days}d` },
        )}
      >
        All activity
      </TextLink>
      <TextLink to={paths.incidents(cluster === undefined ? {} : { cluster })}>All incidents</TextLink>
      <TextLink
        to={cluster === undefined ? paths.timeline(cluster, { period }) : paths.report(cluster, period)}
      >
        {cluster === undefined ? 'Timeline' : 'Report'}
      </TextLink>
    </>
  );
  return (
    <section
      ref={ref}
      id={SECTION_ID}
      tabIndex={-1}
      data-stale={failure === undefined ? undefined : ''}
      className="grid scroll-mt-24 gap-3 outline-none md:grid-cols-2"
    >
      <Panel title="Worth a look">
        <div className={BODY}>
          {status}
          <WorthALook digest={digest} board={props.board} nameOf={nameOf} />
        </div>
      </Panel>
      <Panel
        title={`Activity in the last ${shownDays === 1 ? '24 hours' : `${shownDays} days`}`}
        tools={tools}
      >
        {isReplaced && (
          <Suspense>
            <LatestActivity {...props} days={Number(days)} />
          </Suspense>
        )}
        <div className={BODY}>
          {!isReplaced && status}
          {!isReplaced && digest && <DigestLines section={digest.happened} labelOf={dayOf} nameOf={nameOf} />}
          <p className="mt-auto text-faint empty:hidden">
            {availabilityOf && <UptimeSummary snapshot={availabilityOf} />}
          </p>
        </div>
      </Panel>
    </section>
  );
}
