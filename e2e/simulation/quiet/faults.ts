/** The fault that causes each quiet failure. */
import type { SensedCode } from '../../../proxy/domain/problems/sensed.ts';
import type { QuietFault } from './fault.ts';

export const QUIET_FAULTS: Partial<Record<SensedCode, QuietFault>> = {};
