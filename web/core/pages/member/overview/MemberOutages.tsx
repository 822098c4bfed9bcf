import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { useMemo } from 'react';
import { memberOutagesOf } from '~domain/account/member-outages.ts';
import { RANGE_MS } from '~domain/chart-range.ts';
import { underLastNames } from '~domain/members/renames.ts';
import { latestProblems } from '~domain/problems/record.ts';
import { availability, formatUpShare } from '~domain/summary/availability.ts';
import { formatSpan } from '~domain/summary/incident-span.ts';
import { formatDuration } from '~domain/text/duration.ts';
import { MINUTE_MS } from '~domain/time.ts';
import type { Problem } from '~wire/incident.ts';
import { statusHistoryQuery } from '#web/core/api/member-queries.ts';
import { kindLabel } from '#web/core/components/lanes/kind-label.ts';
import { memberStates, problemsByMember } from '#web/core/components/lanes/lane-states.ts';
import { endLane, lanesOf, lastSeen } from '#web/core/components/lanes/member-lanes.ts';
import { Ribbon } from '#web/core/components/lanes/Ribbon.tsx';
import { isAboutMember, isAboutUpgrade } from '#web/core/components/outage-problems.ts';
import { OutageTable } from '#web/core/components/OutageTable.tsx';
import { OUTAGE_RANGE, RANGE_CHOICES } from '#web/core/url/chart-range.ts';
import { useParam } from '#web/core/url/param.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { within } from '#web/lib/time/intervals.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { useMember } from '../member-context.tsx';
import { MemberQueryNote } from '../MemberQueryNote.tsx';
import { upgradeWaits } from './upgrade-waits.ts';

/** Loads the member's history for the page's range, and continues it with the problems of the snapshot. */
export function useMemberHistory() {
  const { cluster, member, at, view, nowMs } = useMember();
  const [range] = useParam(OUTAGE_RANGE);
  const query = useQuery({
    ...statusHistoryQuery(cluster, member.server_name, nowMs - RANGE_MS[range], at),
    placeholderData: keepPreviousData,
  });
  const [history, current] = [query.data, view.snapshot.problems];
  const content = useMemo(() => {
    const recorded = history?.problems ?? [];
    // The records of a past range have their final ends, which the snapshot of that time lacks.
    const problems = latestProblems({
      problems: at === 'live' ? [...recorded, ...(current ?? [])] : recorded,
    });
    const followed = underLastNames(problems, history?.renames);
    return { problems, followed, outages: memberOutagesOf(member.server_name, followed) };
  }, [history, current, at, member.server_name]);
  return { query, ...content };
}

/** Shows the member's states over time, and a row for each outage or maintenance. */
export function MemberOutages({ query, problems, followed, outages }: ReturnType<typeof useMemberHistory>) {
  const paths = usePaths();
  const { cluster, member, view, nowMs } = useMember();
  const name = member.server_name;
  const [range] = useParam(OUTAGE_RANGE);
  const history = query.data;
  if (history === undefined)
    return (
      <Panel title="Outages">
        <MemberQueryNote query={query} part={undefined} topic="state" />
      </Panel>
    );
  const startMs = nowMs - RANGE_MS[range];
  const fromMs = Math.max(startMs, history.firstMs ?? startMs);
  const bounds = { fromMs, toMs: Math.max(nowMs, fromMs + 1) };
  const seen = lastSeen(member, view.snapshot, nowMs);
  const lane = endLane(lanesOf(history)(name), seen, bounds.toMs);
  const states = within(memberStates(lane, problemsByMember(followed)(name), bounds.toMs, kindLabel), bounds);
  const knownMs = Math.max(history.toMs, Math.min(seen.lxdMs, seen.probeMs));
  const [own] = availability({ ...history, problems, toMs: knownMs, nowMs }, fromMs, nowMs).members;
  const waits = upgradeWaits(lane);
  const all = [...outages, ...waits].toSorted((a, b) => a.span.startedAtMs - b.span.startedAtMs);
  const rows = all.flatMap((outage) => {
    const { span, isPlanned, event, instances } = outage;
    const isWaiting = waits.includes(outage);
    const toMs = span.endedAtMs ?? Infinity;
    // An open outage is known to have lasted only until the last data.
    const length = `${formatSpan(span, knownMs)}${toMs === Infinity ? ' so far' : ''}${isPlanned ? ', planned' : ''}`;
    const { startedAtMs, witnessed } = span;
    const isAbout = (problem: Problem): boolean =>
      isAboutMember(problem, name) || (isWaiting && isAboutUpgrade(problem));
    const texts = [event, instances];
    return toMs > fromMs
      ? { fromMs: startedAtMs, toMs, witnessed, isPlanned, isWaiting, isAbout, length, texts }
      : [];
  });
  const unknownMs = own?.probe.unknown ?? 0;
  const isPartial = fromMs > startMs + MINUTE_MS;
  // The range can differ from the one that the page's switch shows for the charts.
  const period = isPartial
    ? formatDuration(nowMs - fromMs)
    : RANGE_CHOICES.find(({ value }) => value === range)?.text;
  const notes = [
    rows.length === 0 && 'No outages.',
    isPartial && `The history covers only ${formatDuration(nowMs - fromMs)}.`,
    unknownMs >= 1000 && `Reachability was unknown for ${formatDuration(unknownMs)}, which is not counted.`,
  ].filter((note) => note !== false);
  return (
    <Panel
      title="Outages"
      count={typeof own?.upShare === 'number' ? `${formatUpShare(own)} reachable over ${period}` : ''}
      tools={
        <TextLink to={paths.timeline(cluster, { period: bounds, member: name })} className="ml-auto">
          Timeline
        </TextLink>
      }
    >
      <Ribbon states={states} bounds={bounds} note={keepUnits(notes.join(' '))} />
      {rows.length > 0 && (
        <OutageTable cluster={cluster} heads={['What happened', 'Instances']} rows={rows} nowMs={nowMs} />
      )}
    </Panel>
  );
}
