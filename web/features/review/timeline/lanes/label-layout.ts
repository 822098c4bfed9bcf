/** Sizes the column of labels, and shortens the names that do not fit so that they still differ. */

import { type ShortNames, shortenNames, textWidthRem } from '#web/lib/text/short-names.ts';

const REM_PX = 16;
const NARROW_PX = 640;
/** The column's least width and largest share, and what the padding and a member's button take of it. */
const WIDE = { minPx: 208, maxShare: 0.22, besideMemberPx: 66, besideOtherPx: 62 };
const NARROW = { minPx: 120, maxShare: 0.42, besideMemberPx: 56, besideOtherPx: 34 };

export type LabelLayout = { labelPx: number; shortNames: ShortNames };

/** Only the members decide the width, because the other lanes come and go while the range moves. */
export function labelLayoutOf(
  members: readonly string[],
  others: readonly string[],
  widthPx: number,
): LabelLayout {
  const { minPx, maxShare, besideMemberPx, besideOtherPx } = widthPx < NARROW_PX ? NARROW : WIDE;
  const wantedPx = Math.max(0, ...members.map(textWidthRem)) * REM_PX + besideMemberPx;
  const labelPx = Math.ceil(Math.max(minPx, Math.min(wantedPx, widthPx * maxShare)));
  return {
    labelPx,
    shortNames: new Map([
      ...shortenNames(others, (labelPx - besideOtherPx) / REM_PX),
      ...shortenNames(members, (labelPx - besideMemberPx) / REM_PX),
    ]),
  };
}
