import { Link } from 'react-router';
import { qualifiedName } from '~domain/instances/instance-name.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import type { ReviewBar, ReviewLane } from '~wire/review.ts';
import { InstanceLink } from '../../../core/components/instances/InstanceLink.tsx';
import { MemberLink } from '../../../core/components/MemberLink.tsx';
import { useZone } from '../../../core/url/display.tsx';
import { reviewPaths } from '../../../core/url/review-paths.ts';
import { formatFull } from '../../../lib/time/instant.ts';
import type { Bounds } from '../../../lib/time/intervals.ts';
import { Panel } from '../../../ui/Panel.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { withMargin } from './incident-range.ts';
import { Rows } from './Rows.tsx';

const BARS: Readonly<Record<ReviewBar['state'], { label: string; look: string }>> = {
  down: { label: 'Down', look: 'z-2 h-3 bg-offline-mark' },
  degraded: { label: 'Degraded', look: 'z-1 h-1.5 bg-attention-bar' },
  unknown: { label: 'Unknown', look: 'h-3 border border-dashed border-unknown-mark bg-sunken' },
};
const MAX_LANES = 12;

type ImpactChartProps = { cluster: string; lanes: readonly ReviewLane[]; range: Bounds; nowMs: number };

export function ImpactChart({ cluster, lanes, range, nowMs }: ImpactChartProps) {
  const zone = useZone();
  const percentAt = (atMs: number): number =>
    Math.min(100, Math.max(0, (100 * (atMs - range.fromMs)) / (range.toMs - range.fromMs)));
  const states = new Set(lanes.flatMap(({ bars }) => bars.map(({ state }) => state)));
  const legend = [...states].some((state) => state !== 'down') ? [...states] : [];
  const members = new Set(lanes.flatMap(({ subject }) => (subject.kind === 'member' ? [subject.name] : [])));
  // The instances of one member must not push the other members out of view.
  const first = lanes
    .toSorted((a, b) => Number(a.subject.kind === 'instance') - Number(b.subject.kind === 'instance'))
    .slice(0, MAX_LANES);
  const tools = (
    <p className="ml-auto flex flex-wrap items-center gap-x-4 text-soft">
      {legend.map((state) => (
        <span key={state} className="isolate flex items-center gap-1.5">
          <span className={`w-4 rounded-sm forced-color-adjust-none ${BARS[state].look}`} />
          {BARS[state].label}
        </span>
      ))}
      <Link
        to={reviewPaths.timelineOf(cluster, withMargin(range, nowMs), range)}
        className="py-1 text-accent hover:underline"
      >
        Open timeline
      </Link>
    </p>
  );
  return (
    <Panel title="Impact" tools={tools}>
      <Rows
        items={lanes}
        preview={lanes.filter((lane) => first.includes(lane))}
        className="grid grid-cols-[minmax(0,1fr)_auto] gap-x-4 md:grid-cols-[fit-content(30%)_minmax(0,1fr)_16rem]"
      >
        {({ subject, label, bars }, index) => (
          <li key={index} className="col-span-full grid grid-cols-subgrid items-center py-1">
            <LaneName cluster={cluster} subject={subject} hasMemberLane={members.has(subject.member)} />
            <div className="relative isolate flex h-3 items-center max-md:order-last max-md:col-span-2 max-md:mb-1">
              <span className="h-px w-full bg-line" />
              {bars.map(({ state, fromMs, toMs }, key) => (
                <span
                  key={key}
                  role="img"
                  title={`${BARS[state].label} from ${formatFull(fromMs, zone)}${toMs === null ? '' : ` to ${formatFull(toMs, zone)}`}`}
                  style={{ left: `${percentAt(fromMs)}%`, right: `${100 - percentAt(toMs ?? Infinity)}%` }}
                  className={`absolute min-w-0.5 rounded-sm forced-color-adjust-none ${BARS[state].look}`}
                />
              ))}
            </div>
            <p className="text-soft wrap-anywhere max-md:max-w-44 max-md:text-right">
              <UntrustedText text={label} />
            </p>
          </li>
        )}
      </Rows>
    </Panel>
  );
}

type LaneNameProps = { cluster: string; subject: ProblemSubject; hasMemberLane: boolean };

function LaneName({
  cluster,
  subject: { kind, name, project = 'default', member },
  hasMemberLane,
}: LaneNameProps) {
  if (name === null) return <p className="leading-6.5 font-semibold md:min-w-42">Cluster</p>;
  if (kind === 'member')
    return (
      <MemberLink cluster={cluster} name={name} className="truncate leading-6.5 font-semibold md:min-w-42" />
    );
  const label = qualifiedName({ project, name });
  return (
    <p
      className={`flex items-baseline gap-x-2 leading-6.5 *:truncate md:min-w-42 ${hasMemberLane ? 'pl-4' : ''}`}
    >
      {kind === 'instance' ? (
        <InstanceLink cluster={cluster} instance={{ project, name }} label={label} />
      ) : (
        <UntrustedText text={`${label} (${kind})`} />
      )}
      {!hasMemberLane && <UntrustedText text={member} className="text-sm text-soft" />}
    </p>
  );
}
