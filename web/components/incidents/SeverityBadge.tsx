import type { Severity } from '~wire/incident.ts';
import { LEVEL_STYLES } from '../../lib/status/levels.ts';
import { Badge } from '../../ui/Badge.tsx';
import { StatusShape, TONES } from '../StatusShape.tsx';

/** `past` removes the color, for a severity that no longer applies or may be out of date. */
export function SeverityBadge({ severity, past = false }: { severity: Severity; past?: boolean }) {
  const { shape, label } = LEVEL_STYLES[severity];
  return (
    <Badge {...(!past && { tone: TONES[shape] })}>
      <StatusShape shape={shape} past={past} className="size-3" />
      {label}
    </Badge>
  );
}
