import type { StatusShapeKind } from '~domain/members/member-status.ts';
import type { Look } from '~domain/verdict/look.ts';

type LevelStyle = { label: string; shape: StatusShapeKind; glyph: string };

/**
 * The label and icon for each health level, and for a confirmed outage. `glyph` is a text version of the icon, for the document title.
 */
export const LEVEL_STYLES: Readonly<Record<Look, LevelStyle>> = {
  ok: { label: 'OK', shape: 'online', glyph: '●' },
  degraded: { label: 'Degraded', shape: 'attention', glyph: '▲' },
  critical: { label: 'Critical', shape: 'offline', glyph: '✕' },
  unknown: { label: 'Unknown', shape: 'unknown', glyph: '?' },
  unreachable: { label: 'Unreachable', shape: 'offline', glyph: '✕' },
};
