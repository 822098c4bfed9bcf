import {
  type StatusShapeKind,
  formatLatency,
  isWaiting,
  probeStatusOf,
  productName,
  reportedStatusOf,
} from '~domain/members/member-status.ts';
import { isStandalone } from '~domain/members/standalone.ts';
import type { Since } from '~wire/since.ts';
import { StatusShape, probeShape } from '#web/core/components/StatusShape.tsx';
import { SinceWhen, Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { UptimeSummary } from '#web/core/components/UptimeSummary.tsx';
import { LongText } from '#web/ui/LongText.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useMember } from './member-context.tsx';

/** The evidence for a member's status: what the cluster reports, and the result of Rollcall's probe. */
export function StatusSources() {
  const { member, view, nowMs } = useMember();
  const { snapshot } = view;
  const { cluster, parts } = snapshot;
  const { probe } = member;
  const reported = reportedStatusOf(member, snapshot, nowMs);
  const probed = probeStatusOf(probe, snapshot, nowMs);
  const waits = isWaiting(member, snapshot, nowMs);
  const usual = probe.slow ? `, usually in ${formatLatency(probe.slow.usualMs)}` : '';
  const result = probed.state === 'answering' ? `responds in ${probed.word}${usual}` : probed.word;
  return (
    <div className="flex flex-wrap gap-x-12 gap-y-2">
      {isStandalone(snapshot) ? (
        <p>{productName(cluster)} reports no status for a standalone server.</p>
      ) : (
        <Source
          name={`${productName(cluster)} status`}
          shape={reported.shape}
          word={reported.word}
          since={reported.stale ? null : member.statusSince}
          detail={cluster.answeringMember === null ? '' : `Reported by ${cluster.answeringMember}`}
          atMs={parts.members.observedAtMs}
        />
      )}
      <Source
        name="Rollcall’s probe"
        shape={probeShape(probed, waits)}
        word={waits ? `${result}, waiting for the upgrade` : result}
        since={probed.state === 'unknown' ? null : probe.since}
        detail={probe.failure?.message ?? `GET /1.0 at ${probe.url ?? member.url}`}
        atMs={probe.observedAtMs}
      />
      <p className="empty:hidden">
        <UptimeSummary snapshot={snapshot} member={member.server_name} />
      </p>
    </div>
  );
}

type SourceProps = {
  name: string;
  shape: StatusShapeKind;
  word: string;
  since: Since | null;
  detail: string;
  atMs: number | null;
};

function Source({ name, shape, word, since, detail, atMs }: SourceProps) {
  const { nowMs } = useMember();
  return (
    <div role="group" aria-label={name} className="max-w-xl min-w-0">
      <p className="flex flex-wrap items-center gap-x-1.5">
        {name}: <StatusShape shape={shape} className="size-3" />
        <UntrustedText text={word} className="line-clamp-2 min-w-0 font-medium text-ink" />
        <span>
          {since && <SinceWhen of={{ sinceMs: since.atMs, witnessed: since.witnessed }} nowMs={nowMs} />}
        </span>
      </p>
      <div className="text-sm text-faint">
        <LongText text={detail} label={name} />
        {atMs !== null && (
          <p>
            Updated at <Timestamp atMs={atMs} nowMs={nowMs} />
          </p>
        )}
      </div>
    </div>
  );
}
