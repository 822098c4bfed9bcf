import { Timestamp } from '../time/Timestamp.tsx';

type ShortLivedNoteProps = {
  shortLivedFromMs: number | undefined;
  /** The earliest time that the page shows. */
  atMs: number;
  nowMs: number;
  className: string;
};

/** Says that instances are missing if the page shows a time from which the size limit has deleted some. */
export function ShortLivedNote({ shortLivedFromMs, atMs, nowMs, className }: ShortLivedNoteProps) {
  if (shortLivedFromMs === undefined || atMs >= shortLivedFromMs) return null;
  return (
    <p className={className}>
      Short-lived instances and their events may be missing before{' '}
      <Timestamp atMs={shortLivedFromMs} nowMs={nowMs} />, because the history reached its size limit.
    </p>
  );
}
