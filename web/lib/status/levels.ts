import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { Level } from '~wire/verdict.ts';

type LevelStyle = { label: string; shape: StatusShapeKind; glyph: string };

/**
 * The label and icon for each health level. `glyph` is a text version of the icon, for the document title.
 */
export const LEVEL_STYLES: Readonly<Record<Level, LevelStyle>> = {
  ok: { label: 'OK', shape: 'online', glyph: '●' },
  degraded: { label: 'Degraded', shape: 'attention', glyph: '▲' },
  critical: { label: 'Critical', shape: 'offline', glyph: '✕' },
  unknown: { label: 'Unknown', shape: 'unknown', glyph: '?' },
};
