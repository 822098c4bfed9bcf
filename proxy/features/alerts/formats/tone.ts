/** The color of a message, for the formats that can show one. */

import type { OutgoingMessage } from './format.ts';

export type MessageTone = 'critical' | 'warning' | 'resolved' | 'neutral';

/** Mid-tones that are visible on both light and dark backgrounds. */
const COLORS: Record<MessageTone, string> = {
  critical: '#d93025',
  warning: '#eba613',
  resolved: '#1a9a78',
  neutral: '#7f8b98',
};

export function toneOf({ kind, alert, incident }: OutgoingMessage): MessageTone {
  if (alert === null) return 'neutral';
  if (incident !== undefined && incident.endedAtMs !== null) return 'resolved';
  // The problems of this channel have ended, but the incident has others.
  if (kind === 'ended') return 'neutral';
  // Use the lower severity: the alert keeps its peak level, and the incident includes problems that the
  // channel's filters exclude.
  const current = incident?.currentSeverity ?? alert.level;
  return alert.level === 'critical' && current === 'critical' ? 'critical' : 'warning';
}

/** Returns the color as `#rrggbb`. */
export const colorOf = (message: OutgoingMessage): string => COLORS[toneOf(message)];
