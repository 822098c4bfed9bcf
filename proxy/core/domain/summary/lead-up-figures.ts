import type { LeadUpChart } from '../../wire/lead-up.ts';
import { formatLatency } from '../members/member-status.ts';
import { formatBytes, formatCpu, formatLoad, formatShare } from '../text/quantities.ts';

const FORMATS: Readonly<Record<LeadUpChart['unit'], (value: number) => string>> = {
  share: formatShare,
  number: formatLoad,
  ms: formatLatency,
  cores: formatCpu,
  bytes: formatBytes,
};

/** Formats a value of a lead-up chart as the page of its member or instance does. */
export const formatFigure = (value: number, unit: LeadUpChart['unit']): string => FORMATS[unit](value);
