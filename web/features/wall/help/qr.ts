import { encode } from 'uqr';

/** Width of the white border that scanners require, in modules (ISO/IEC 18004). */
const QUIET_ZONE = 4;

/**
 * `size` is the side length in modules, including the quiet zone. `path` is the SVG path of the dark modules.
 */
export type QrCode = { size: number; path: string };

/** Returns null if the text is too long for a QR code. */
export function qrCode(text: string): QrCode | null {
  try {
    const { size, data } = encode(text, { ecc: 'M', border: QUIET_ZONE });
    const dark = data.flatMap((row, y) => row.flatMap((isDark, x) => (isDark ? `M${x} ${y}h1v1h-1z` : [])));
    return { size, path: dark.join('') };
  } catch {
    return null;
  }
}
