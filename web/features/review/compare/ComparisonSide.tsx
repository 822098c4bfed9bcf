import { useNow } from '#web/core/api/live-context.tsx';
import { DataAge } from '#web/core/components/moment/DataAge.tsx';
import { ShortLivedNote } from '#web/core/components/moment/ShortLivedNote.tsx';
import { TimeField } from '#web/core/components/moment/TimeField.tsx';
import { StatusShape, TONES } from '#web/core/components/StatusShape.tsx';
import { useDashboard } from '#web/core/components/useDashboard.ts';
import { useTerms } from '#web/core/components/useTerms.ts';
import { type At } from '#web/core/url/at.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { LEVEL_STYLES } from '#web/lib/status/levels.ts';
import { formatFull } from '#web/lib/time/instant.ts';
import { formatRelative } from '#web/lib/time/relative.ts';
import { Button } from '#web/ui/Button.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type ComparisonSideProps = {
  title: string;
  cluster: string;
  at: At;
  onGo(atMs: number): void;
};

/** One side of the comparison: its time, the quality of the data and the cluster status at that time. */
export function ComparisonSide({ title, cluster, at, onGo }: ComparisonSideProps) {
  const terms = useTerms(at);
  const zone = useZone();
  const presentMs = useNow('live');
  const { view, verdict, look, nowMs: atMs } = useDashboard(cluster, at);
  const { shape, label } = LEVEL_STYLES[look];
  const hasData = view.moment?.state !== 'before';
  const firstMs = view.moment?.firstMs ?? null;
  const paths = usePaths().at(at);
  return (
    <Panel
      title={title}
      tools={
        <TextLink to={paths.cluster(cluster)} className="ml-auto text-sm">
          View {terms.cluster} {at === 'live' ? 'now' : 'at this time'}
        </TextLink>
      }
    >
      <div className="flex flex-col gap-2 px-5 py-3">
        <p>
          <time dateTime={new Date(atMs).toISOString()} className="mr-2 text-lg font-medium">
            {at === 'live' ? 'Now' : formatFull(atMs, zone)}
          </time>{' '}
          <span className="text-sm text-soft">
            {at === 'live' ? formatFull(atMs, zone) : formatRelative(atMs, presentMs)}
            {at !== 'live' && hasData && <DataAge view={view} atMs={atMs} />}
          </span>
        </p>
        {hasData && (
          <p className="flex gap-2.5">
            <span className={`${TONES[shape]} flex shrink-0 items-center gap-2 self-start`}>
              <StatusShape shape={shape} />
              <strong className="font-semibold text-tone">{label}</strong>
            </span>
            <span className="min-w-0 text-soft">
              <UntrustedText text={verdict.sentence} full />
            </span>
          </p>
        )}
        {!hasData && (
          <p className="flex flex-wrap gap-x-3 text-soft">
            {firstMs === null ? (
              `No data from this ${terms.cluster} yet.`
            ) : (
              <>
                <span>No data before {formatFull(firstMs, zone)}.</span>
                <Button look="link" onClick={() => onGo(firstMs)}>
                  Go to the first record
                </Button>
              </>
            )}
          </p>
        )}
        <ShortLivedNote
          shortLivedFromMs={view.moment?.shortLivedFromMs}
          atMs={atMs}
          nowMs={presentMs}
          className="text-sm text-soft"
        />
        <TimeField key={at} onGo={onGo} {...(at !== 'live' && { atMs: at })} />
      </div>
    </Panel>
  );
}
