import type { FigureBasis, LeadUpChart, TopInstance } from '#core/wire/lead-up.ts';
import { formatLatency } from '../members/member-status.ts';
import { formatBytes, formatCpu, formatLoad, formatShare } from '../text/quantities.ts';

const FORMATS: Readonly<Record<LeadUpChart['unit'], (value: number) => string>> = {
  share: formatShare,
  number: formatLoad,
  ms: formatLatency,
  cores: formatCpu,
  bytes: formatBytes,
  bytesPerSecond: (value) => `${formatBytes(value)}/s`,
};

/** Formats a value of a lead-up chart as the page of its member or instance does. */
export const formatFigure = (value: number, unit: LeadUpChart['unit']): string => FORMATS[unit](value);

/** Follows the figures that are not single readings, such as ` (peaks)`. */
export const basisSuffix = (basis: FigureBasis | undefined, isPair: boolean): string =>
  basis === undefined ? '' : ` (${basis}${isPair ? 's' : ''})`;

export const RANK_LABELS: Readonly<Record<TopInstance['rank'], string>> = {
  'grew-most': 'Grew most',
  largest: 'Largest',
  busiest: 'Most CPU',
  'rose-most': 'Rose most',
};

/** Returns the text after the instance's name, such as `3.10 to 14.0 GiB`. */
export function formatTopFigures({ rank, first, last, basis }: TopInstance): string {
  const suffix = basisSuffix(basis, first !== undefined);
  // The load beside it is a percentage of all CPUs.
  if (rank === 'busiest') return `${formatCpu(last)} of one CPU${suffix}`;
  if (rank === 'rose-most') return `to ${FORMATS.bytesPerSecond(last)}${suffix}`;
  const to = formatBytes(last);
  if (first === undefined) return `${rank === 'grew-most' ? 'to ' : ''}${to}${suffix}`;
  const from = formatBytes(first);
  const [amount, unit] = from.split(/\s/);
  return `${unit === to.split(/\s/)[1] ? amount : from} to ${to}${suffix}`;
}
