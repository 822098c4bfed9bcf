import { AxisRow, type AxisView, Reading, percentAt } from './AxisRow.tsx';
import { type ChangeMark, changesAt } from './readings.ts';

type ChangesRowProps = {
  changes: readonly ChangeMark[];
  hasHistory: boolean;
  hasOthers: boolean;
  view: AxisView;
};

/** Marks the changes and actions that the log lists. */
export function ChangesRow({ changes, hasHistory, hasOthers, view: { bounds, cursorMs } }: ChangesRowProps) {
  const shown = changes.filter(({ atMs }) => atMs >= bounds.fromMs && atMs <= bounds.toMs);
  const earlier = changes.filter(({ atMs }) => atMs < bounds.fromMs).length;
  const note = (
    <Reading text={cursorMs === null ? null : changesAt(shown, bounds, cursorMs).join(' · ') || null}>
      {changes.length === 0 && hasOthers && 'Only routine work, see the log'}
      {changes.length === 0 &&
        !hasOthers &&
        (hasHistory ? 'None recorded in the hour before' : 'No data for the hour before')}
      {shown.length > 0 && <span className="sr-only">{shown.length} in this range. </span>}
      {earlier > 0 && `${earlier} before this range, see the log`}
    </Reading>
  );
  return (
    <AxisRow name={<span className="text-soft">Changes</span>} note={note}>
      <svg aria-hidden="true" className="h-4 w-full overflow-visible fill-soft stroke-surface">
        {shown.map(({ atMs }, index) => (
          <circle key={index} cx={percentAt(atMs, bounds)} cy="50%" r="4.5" />
        ))}
      </svg>
    </AxisRow>
  );
}
