import { StatusShape, TONES } from '../../../core/components/StatusShape.tsx';
import { WallMaintenance } from '../dashboard/WallMaintenance.tsx';
import { FittingText } from '../text/FittingText.tsx';
import { WallSentence } from '../text/WallSentence.tsx';
import { useWallDisplay } from '../wall-display.ts';
import { type WallSummary, levelAppearance } from '../wall-summary.ts';
import { ClusterMembers } from './ClusterMembers.tsx';
import { responderText } from './responder.ts';

/** Without `namesMembers`, the members are icons in the header, where they add no height. */
type WallClusterProps = { summary: WallSummary; namesMembers?: boolean };

/** The number of characters that fit in the header at the smallest readable size. */
const NAME_CHARS = { alone: 24, besideMembers: 16 } as const;
const MAX_NAME_SCALE = 2;

/** A compact cluster card with the name, status, verdict sentence and members. */
export function WallCluster({ summary, namesMembers = false }: WallClusterProps) {
  const look = levelAppearance(summary);
  const responder = responderText(summary.incident);
  const { unitPx, unit = `${unitPx}px` } = useWallDisplay();
  // The name grows with the card, but not so far that it is truncated.
  const room = NAME_CHARS[namesMembers ? 'alone' : 'besideMembers'] / summary.name.length;
  const nameScale = Math.max(1, Math.min(MAX_NAME_SCALE, room));
  const smallText = { fontSize: `min(1em, ${unit})` };
  return (
    <section
      aria-label={`${summary.name}: ${look.word}`}
      style={{ padding: '0.4em' }}
      className={`${TONES[look.past ? 'unknown' : look.shape]} ${summary.level === 'critical' ? 'loud' : 'tint-tone'} flex min-w-0 flex-1 flex-col rounded-md border-l-[0.35em] border-l-(--glow) ${summary.level === 'ok' ? '[--tint:6%]' : '[--tint:12%]'} ${summary.level === 'unknown' ? 'hatched text-soft' : ''}`}
    >
      <header
        style={{ fontSize: `min(${namesMembers ? 1.25 : 1}em, ${unit} * ${nameScale})` }}
        className="flex items-center gap-[0.4em] leading-[1.3]"
      >
        <StatusShape shape={look.shape} past={look.past} className="size-[0.9em]" />
        <h2 className="flex min-w-0 font-semibold">
          <FittingText texts={[summary.name]} />
        </h2>
        <div style={smallText} className="flex flex-1 items-center gap-[0.4em]">
          {!namesMembers && <ClusterMembers summary={summary} named={false} />}
          <FittingText plain texts={[look.word, '']} className="w-0 flex-1 text-right text-tone" />
        </div>
      </header>
      {/* The reason for missing data is often long, and must not outweigh the known problems. */}
      <p style={summary.level === 'unknown' ? smallText : undefined} className="leading-[1.15] text-pretty">
        <WallSentence text={summary.sentence} />
      </p>
      {responder !== null && <FittingText texts={[responder]} className="leading-[1.3] font-semibold" />}
      {summary.maintenanceRun !== undefined && (
        <div style={smallText}>
          <WallMaintenance run={summary.maintenanceRun} onCard />
        </div>
      )}
      {namesMembers && (
        <div style={smallText} className="mt-auto pt-[0.4em]">
          <ClusterMembers summary={summary} named />
        </div>
      )}
    </section>
  );
}
