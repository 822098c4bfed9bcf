import type { Silence } from '~wire/alerts.ts';

export const isActive = ({ fromMs, toMs }: Silence, nowMs: number): boolean =>
  fromMs <= nowMs && nowMs < toMs;

/** A recurring silence gets its next window only with the next response. */
export const hasExpired = ({ toMs, repeat }: Silence, nowMs: number): boolean =>
  repeat === undefined && toMs <= nowMs;
