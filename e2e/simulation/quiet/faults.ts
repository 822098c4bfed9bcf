/** The fault that causes each quiet failure. */
import type { SensedCode } from '../../../proxy/domain/problems/sensed.ts';
import type { QuietFault } from './fault.ts';
import { snapshotsFail } from './snapshots.ts';
import { diskFills, memoryFills, processesAreKilled } from './usage.ts';

export const QUIET_FAULTS: Partial<Record<SensedCode, QuietFault>> = {
  'snapshot-overdue': snapshotsFail,
  'oom-kills': processesAreKilled,
  'instance-memory-full': memoryFills,
  'instance-disk-full': diskFills,
};
