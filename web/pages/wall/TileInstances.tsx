import { InstanceShape } from '../../components/instances/InstanceStatus.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { formatCount } from '../../lib/units.ts';
import { FittingText } from './FittingText.tsx';
import type { MarkGrid } from './wall-grid.ts';
import { type InstanceState, type WallInstances, groupLabel } from './wall-instances.ts';

type TileInstancesProps = { instances: WallInstances | null; marks: MarkGrid };

const NO_DATA = ['No instance data', 'No data'];

/** Two lines have room for this many counts with their labels. */
const MAX_LABELED_GROUPS = 4;

/** The statuses whose icons the instance pages use for the same states. */
const STATUSES = {
  error: 'Error',
  unknown: 'Unknown',
  running: 'Running',
  frozen: 'Frozen',
  other: 'Starting',
  stopped: 'Stopped',
} as const;

/** Shows a mark per instance, with the counts and the problems on separate lines below. */
export function InstanceBlock({ instances, marks }: TileInstancesProps) {
  if (instances === null) return <FittingText plain texts={NO_DATA} className="text-soft" />;
  const { groups, total, countLabels, problemLabels, lastKnownLabel } = instances;
  return (
    <div className="flex flex-col">
      {total <= marks.capacity ? (
        <>
          {total > 0 && <Marks instances={instances} marks={marks} />}
          <FittingText plain texts={countLabels} className="text-soft" />
        </>
      ) : (
        <p className="flex flex-wrap gap-x-[0.5em] text-soft">
          {groups.map((group) => (
            <span key={group.state} className="flex items-center gap-[0.15em]">
              <Mark state={group.state} />
              {groups.length > MAX_LABELED_GROUPS ? formatCount(group.count) : groupLabel(group)}
            </span>
          ))}
        </p>
      )}
      {problemLabels.length > 0 && <ProblemNames instances={instances} />}
      {lastKnownLabel !== null && <FittingText plain texts={[lastKnownLabel, '']} className="text-soft" />}
    </div>
  );
}

/**
 * Shows the instances on one line. Problem names replace the counts and all marks but one, unless
 * `namesProblems` is false because another line of the tile has them.
 */
export function InstanceLine({
  instances,
  marks,
  namesProblems = true,
}: TileInstancesProps & { namesProblems?: boolean }) {
  if (instances === null) return <FittingText plain texts={NO_DATA} className="text-soft" />;
  const { groups, total, countLabels, problemLabels } = instances;
  const showsNames = namesProblems && problemLabels.length > 0;
  const [worst] = groups;
  return (
    <p className="flex items-center gap-[0.3em]">
      {worst !== undefined &&
        (showsNames || total > marks.capacity ? (
          <Mark state={worst.state} />
        ) : (
          <Marks instances={instances} marks={marks} />
        ))}
      {showsNames ? (
        <ProblemNames instances={instances} className="flex-1" />
      ) : (
        <FittingText plain texts={countLabels} className="flex-1 text-soft" />
      )}
    </p>
  );
}

function ProblemNames({ instances, className = '' }: { instances: WallInstances; className?: string }) {
  return (
    <FittingText
      texts={instances.problemLabels}
      className={`${instances.hasWatchedProblem ? 'tone-attention font-medium text-tone' : ''} ${className}`}
    />
  );
}

function Marks({ instances: { groups }, marks }: { instances: WallInstances; marks: MarkGrid }) {
  return (
    <span data-instance-marks style={{ fontSize: `${marks.sizeEm}em` }} className="flex shrink-0 flex-wrap">
      {groups.flatMap(({ state, count }) =>
        Array.from({ length: count }, (_, index) => <Mark key={`${state}-${index}`} state={state} />),
      )}
    </span>
  );
}

const Mark = ({ state }: { state: InstanceState }) =>
  state === 'failing' ? (
    <StatusShape shape="attention" className="size-[1em]" />
  ) : (
    <InstanceShape status={STATUSES[state]} className="size-[1em]" />
  );
