export const AXIS_PX = 24;
export const HEAD_ROW_PX = 28;
/** The width of the column with each lane's downtime. */
export const DOWNTIME_PX = 112;

/** The cluster-wide rows of the sticky header, in display order. */
export const HEAD_ROWS = ['incidents', 'verdict', 'events', 'warnings', 'notes'] as const;
export type HeadRow = (typeof HEAD_ROWS)[number];

/** Height of the sticky header, including the time axis. */
export const headHeightPx = (headRows: number): number => AXIS_PX + headRows * HEAD_ROW_PX;

export const laneHeightPx = (lanes: number): number => (lanes <= 12 ? 34 : 30);
