import { InstanceShape } from '../../components/instances/InstanceStatus.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { FittingText } from './FittingText.tsx';
import { type MemberGrid, MARK_EM, markCapacity, nameColumns } from './wall-grid.ts';
import type { NamedInstance, WallInstances } from './wall-instances.ts';

type TileInstancesProps = {
  instances: WallInstances | null;
  grid: MemberGrid;
  namesEm: number;
  /** False if another line of the tile names the problems. */
  namesProblems?: boolean;
};

const PROBLEM_CLASSES = 'tone-attention font-semibold text-tone';

/** Shows the instances by name if all names fit, otherwise as marks, otherwise as counts. */
export function TileInstances({ instances, grid, namesEm, namesProblems = true }: TileInstancesProps) {
  if (instances === null)
    return <FittingText plain texts={['No instance data', 'No data']} className="text-soft" />;
  const { groups, total, named, countLabels, problemLabels, hasWatchedProblem } = instances;
  const columns = nameColumns(grid, named, namesEm);
  const isBlock = grid.instances === 'block';
  const showsProblems = columns === 0 && namesProblems && problemLabels.length > 0;
  const showsCounts = isBlock || !showsProblems;
  return (
    <div className={isBlock ? '' : 'flex items-center gap-[0.3em]'}>
      {columns === 0 && showsCounts && total > 0 && total <= markCapacity(grid) && (
        <span data-instance-marks style={{ fontSize: `${MARK_EM}em` }} className="flex shrink-0 flex-wrap">
          {groups.flatMap(({ status, count }) =>
            Array.from({ length: count }, (_, index) => <Mark key={`${status}-${index}`} status={status} />),
          )}
        </span>
      )}
      {showsCounts && <FittingText plain texts={countLabels} className="flex-1 text-soft" />}
      {showsProblems && (
        <FittingText texts={problemLabels} className={hasWatchedProblem ? PROBLEM_CLASSES : ''} />
      )}
      {columns > 0 && (
        <div data-instance-names style={{ fontSize: `${namesEm}em`, columns, columnGap: '0.4em' }}>
          {named.map((instance) => (
            <Name key={instance.name} {...instance} />
          ))}
        </div>
      )}
    </div>
  );
}

const Name = ({ name, status, note, isFault }: NamedInstance) => (
  <p className={`flex break-inside-avoid items-center gap-[0.3em] ${isFault ? PROBLEM_CLASSES : ''}`}>
    <Mark status={status} size="size-[0.8em]" />
    <FittingText texts={[name]} />
    <FittingText texts={[note]} className={`shrink-0 ${isFault ? '' : 'text-soft'}`} />
  </p>
);

const Mark = ({ status, size = 'size-[1em]' }: { status: string; size?: string }) =>
  status === 'Failing' ? (
    <StatusShape shape="attention" className={size} />
  ) : (
    <InstanceShape status={status} className={size} />
  );
