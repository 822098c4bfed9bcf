import { type ReactNode, lazy, useLayoutEffect, useRef } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import { type Concern, inOrderOfAttention } from '~domain/verdict/attention.ts';
import { type Look, lookOfProblem, toneOf } from '~domain/verdict/look.ts';
import type { ClusterSummary } from '~wire/api.ts';
import type { ProblemSummary } from '~wire/briefing.ts';
import { holdHeight } from '#web/core/components/band/hold-height.ts';
import { PastIncident } from '#web/core/components/band/PastIncident.tsx';
import { Sentence } from '#web/core/components/Sentence.tsx';
import { LookCount } from '#web/core/components/slots.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { SinceWhen } from '#web/core/components/time/Timestamp.tsx';
import { useAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { clustersSentence } from '#web/lib/status/clusters-sentence.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { Message } from '#web/ui/Message.tsx';
import { Suspense } from '#web/ui/Suspense.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

const OpenIncident = lazy(async () => ({
  default: (await import('#web/core/components/band/Problems.tsx')).OpenIncident,
}));

type SiteBandProps = {
  clusters: readonly ClusterSummary[];
  /** The look of all clusters together. */
  look: Look;
  proxyLost: boolean;
  nowMs: number;
};

/** States the first problem of all clusters, or sums them up if they have none. */
export function SiteBand({ clusters, look: siteLook, proxyLost, nowMs }: SiteBandProps): ReactNode {
  const at = useAt();
  const band = useRef<HTMLElement>(null);
  const [first] = inOrderOfAttention(clusters);
  const heldFor = siteLook === 'ok' ? null : at;
  useLayoutEffect(() => (heldFor !== null && band.current ? holdHeight(band.current) : undefined), [heldFor]);
  const look = first ? lookOfProblem(first.problem) : siteLook;
  const { label, shape } = LEVEL_STYLES[look];
  const isAllUp = siteLook === 'ok' && first === undefined;
  const incidents = clusters.map(({ incident }) => incident);
  const advice = first?.problem.advice;
  const others = clusters.filter((each) => each !== first?.cluster && each.level !== 'ok');
  return (
    <section
      ref={band}
      aria-label="Verdict"
      className={`${TONES[shape]} ${look === 'unknown' ? 'hatched' : ''} ${toneOf(look) === 'critical' ? 'tint-tone [--tint:12%]' : 'bg-surface'} flex gap-x-6 gap-y-2 rounded-md border border-line border-l-4 border-l-(--glow) py-3.5 pr-5 pl-4 not-print:min-h-[min(var(--held),50svh)] max-md:flex-col md:items-start`}
    >
      {/* The padding keeps the line of the next step free, so that a fault does not move the rows below. */}
      <div className={`min-w-0 md:flex-1 ${advice === undefined ? 'md:py-3.5' : ''}`}>
        <h1 className="line-clamp-4 text-verdict font-medium tracking-[-0.012em] text-pretty">
          {first ? (
            <Sentence
              text={first.problem.title}
              cluster={first.cluster.key}
              members={
                first.cluster.memberGroups?.flatMap(({ members }) => members.map(({ name }) => name)) ?? []
              }
            />
          ) : (
            clustersSentence(clusters, proxyLost)
          )}
          {isAllUp && <LookCount prefix=" " incidents={incidents} />}
        </h1>
        <p className="text-pretty text-soft md:text-lg">
          <StatusShape shape={shape} className="mr-1.5 inline size-3.5 align-[-0.06em]" />
          <span className="font-semibold text-tone">{label}</span>
          {first && <Details {...first} nowMs={nowMs} />}
          {first && others.length > 0 && ` · Also ${clustersSentence(others, proxyLost)}`}
          {!isAllUp && <LookCount prefix={first && others.length > 0 ? ' ' : ' · '} incidents={incidents} />}
        </p>
        {advice !== undefined && (
          <p role="note" aria-label="Next step" className="mt-1 leading-6 font-medium">
            <Message text={advice} />
          </p>
        )}
      </div>
      <div className="min-w-0 empty:hidden md:max-w-1/2 md:pt-0.5">
        {first && at !== 'live' && <PastIncident cluster={first.cluster.key} atMs={at} />}
        {first?.cluster.incident && (
          <Suspense>
            {/* The key keeps a comment that was typed for one incident from going to the next. */}
            <OpenIncident
              key={first.cluster.incident.id}
              incident={first.cluster.incident}
              stale={proxyLost}
              nowMs={nowMs}
            />
          </Suspense>
        )}
      </div>
    </section>
  );
}

type DetailsProps = Concern<ClusterSummary, ProblemSummary> & { nowMs: number };

function Details({ cluster, problem, nowMs }: DetailsProps): ReactNode {
  const { sinceMs, witnessed } = problem;
  return (
    <>
      {' · '}
      <TextLink look="inline" to={usePaths().cluster(cluster.key)} className="wrap-anywhere">
        <UntrustedText text={cluster.name} />
      </TextLink>
      {sinceMs !== null && sinceMs <= nowMs && (
        <>
          {' · '}
          <SinceWhen of={problem} nowMs={nowMs} />{' '}
          <span className="whitespace-nowrap">
            ({witnessed === false && 'at least '}
            {formatDuration(nowMs - sinceMs)})
          </span>
        </>
      )}
    </>
  );
}
