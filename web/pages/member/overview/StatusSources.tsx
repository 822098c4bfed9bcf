import { useQuery } from '@tanstack/react-query';
import { type ReactNode, useMemo } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import {
  type StatusShapeKind,
  formatLatency,
  reportedStatusOf,
  probeStatusOf,
  productName,
} from '~domain/members/member-status.ts';
import { plainMessage } from '~domain/text/plain-message.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import { seriesQuery } from '../../../api/member-queries.ts';
import { ElapsedTime, Timestamp } from '../../../components/Timestamp.tsx';
import { Sparkline } from '../../../components/Sparkline.tsx';
import { StatusShape, TONES, probeShape } from '../../../components/StatusShape.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { LongText } from '../../../ui/LongText.tsx';
import { Panel } from '../../../ui/Panel.tsx';
import { useMember } from '../member-context.tsx';
import { trimLeadingGap } from './member-charts.ts';

/**
 * Shows the status reported by the cluster next to the result of Rollcall's probe. The two are never merged.
 */
export function StatusSources() {
  const { member, view, nowMs } = useMember();
  const { snapshot } = view;
  const { cluster, parts } = snapshot;
  const { probe } = member;
  const lxd = reportedStatusOf(member, snapshot, nowMs);
  const probeStatus = probeStatusOf(probe, snapshot, nowMs);
  return (
    <>
      {isStandalone(snapshot) ? (
        <Panel title="Standalone server" className="xl:col-span-2">
          <p className="px-5 py-4 text-soft">
            This server is not clustered, so {productName(cluster)} reports no status for it. Rollcall shows
            it as Online while it responds. Quorum, roles, groups and evacuation do not apply.
          </p>
        </Panel>
      ) : (
        <Panel
          title={`${productName(cluster)} status`}
          count={cluster.answeringMember === null ? '' : `reported by ${cluster.answeringMember}`}
        >
          <StatusSource
            shape={lxd.shape}
            word={lxd.word}
            detail={lxd.stale ? `last known: ${member.status}` : plainMessage(member.message)}
            dates={
              <>
                {!lxd.stale && (
                  <Row label="Duration">
                    {' '}
                    <ElapsedTime since={member.statusSince} nowMs={nowMs} />
                    {', since '}
                    {!member.statusSince.witnessed && 'before '}
                    <Timestamp atMs={member.statusSince.atMs} nowMs={nowMs} />
                  </Row>
                )}
                <Row label="Updated at">
                  {parts.members.observedAtMs === null ? (
                    'never'
                  ) : (
                    <Timestamp atMs={parts.members.observedAtMs} nowMs={nowMs} />
                  )}
                </Row>
              </>
            }
          />
        </Panel>
      )}
      <Panel title="Rollcall’s probe" count="direct connection">
        <StatusSource
          shape={probeShape(probeStatus)}
          word={
            probeStatus.state !== 'answering'
              ? probeStatus.word
              : `responds in ${probeStatus.word}${probe.slow ? `, usually in ${formatLatency(probe.slow.usualMs)}` : ''}`
          }
          detail={
            probe.failure?.message ??
            (probeStatus.state === 'answering' ? `GET /1.0 at ${probe.url ?? member.url}` : '')
          }
          dates={
            <>
              {probeStatus.state !== 'unknown' && (
                <Row label="Duration">
                  {' '}
                  <ElapsedTime since={probe.since} nowMs={nowMs} />
                  {', since '}
                  {!probe.since.witnessed && 'before '}
                  <Timestamp atMs={probe.since.atMs} nowMs={nowMs} />
                </Row>
              )}
              <Row label="Probed at">
                {probe.observedAtMs === null ? (
                  'not yet'
                ) : (
                  <Timestamp atMs={probe.observedAtMs} nowMs={nowMs} />
                )}
              </Row>
            </>
          }
        />
        <LatencySparkline />
      </Panel>
    </>
  );
}

/** Minimum scale of the sparkline, so that insignificant jitter appears flat. */
const MIN_LATENCY_SCALE_MS = 5;

/** Shows the probe latency for the last hour. */
function LatencySparkline() {
  const { cluster, member, at } = useMember();
  const { data: hour } = useQuery(seriesQuery(cluster, member.server_name, 'hour', at));
  const data = useMemo(() => (hour === undefined ? undefined : trimLeadingGap(hour)), [hour]);
  const latencies = data?.latencyMaxMs.filter((value) => value !== null) ?? [];
  if (data === undefined || latencies.length === 0) return null;
  return (
    <p className="mt-auto flex flex-col gap-1.5 border-t border-line px-5 py-2.5 text-sm text-soft">
      <Sparkline values={data.latencyMs} atLeast={MIN_LATENCY_SCALE_MS} className="h-6 w-full" />
      <span className="flex justify-between gap-4">
        <span>last {formatDuration(data.load.length * data.stepMs)}</span>
        <span>max {formatLatency(Math.max(...latencies))}</span>
      </span>
    </p>
  );
}

type StatusSourceProps = { shape: StatusShapeKind; word: string; detail: string; dates: ReactNode };

function StatusSource({ shape, word, detail, dates }: StatusSourceProps) {
  return (
    <div className={`${TONES[shape]} flex flex-col gap-3 px-5 py-4`}>
      <div className="min-w-0">
        <p className="flex items-start gap-2.5 text-xl font-medium">
          <StatusShape shape={shape} className="mt-1 size-5" />
          <UntrustedText text={word} className="line-clamp-2 min-w-0 first-letter:uppercase" />
        </p>
        <div className="mt-1 min-h-5 pl-[1.875rem] text-soft">
          <LongText text={detail} label="Message" />
        </div>
      </div>
      <dl className="grid grid-cols-[5rem_minmax(0,1fr)] gap-y-1 pl-[1.875rem]">{dates}</dl>
    </div>
  );
}

function Row({ label, children }: { label: string; children: ReactNode }) {
  return (
    <>
      <dt className="text-faint">{label}</dt>
      <dd>{children}</dd>
    </>
  );
}
