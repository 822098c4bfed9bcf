import type { Shape } from '~domain/witness.ts';
import type { Level } from '~wire/verdict.ts';

type LevelLook = { word: string; shape: Shape; glyph: string };

/** `glyph` is the text form of the shape, for the document title. */
export const LEVEL_LOOKS: Readonly<Record<Level, LevelLook>> = {
  ok: { word: 'OK', shape: 'online', glyph: '●' },
  degraded: { word: 'Degraded', shape: 'attention', glyph: '▲' },
  critical: { word: 'Critical', shape: 'offline', glyph: '✕' },
  unknown: { word: 'Unknown', shape: 'unknown', glyph: '?' },
};
