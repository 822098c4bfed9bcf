import { useMemo } from 'react';
import { qrCode } from './qr.ts';

const MIN_MODULE_PX = 4;
const MIN_SIZE_PX = 192;

/** Always dark on white, regardless of theme, because some scanners cannot read inverted codes. */
export function QrCode({ text, label }: { text: string; label: string }) {
  const code = useMemo(() => qrCode(text), [text]);
  if (code === null) return <p className="text-soft">The link is too long for a QR code.</p>;
  // Use a whole number of pixels for each square of the code, because uneven squares are hard to scan.
  const sidePx = code.size * Math.max(MIN_MODULE_PX, Math.ceil(MIN_SIZE_PX / code.size));
  return (
    <svg
      role="img"
      aria-label={label}
      viewBox={`0 0 ${code.size} ${code.size}`}
      shapeRendering="crispEdges"
      style={{ width: sidePx, height: sidePx }}
      className="max-w-full shrink-0 rounded-md bg-[#fff]"
    >
      <path d={code.path} fill="#000" />
    </svg>
  );
}
