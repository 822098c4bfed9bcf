/** The fault that causes each quiet failure. */

import type { StagedCode } from '../scenario.ts';
import { checkFails } from './check-fails.ts';
import { clockDrifts } from './clock-drifts.ts';
import type { QuietFault } from './fault.ts';
import { operationHangs } from './operation-hangs.ts';
import { poolHangs } from './pool-hangs.ts';
import { snapshotsFail } from './snapshots.ts';
import { diskFills, memoryFills, processesAreKilled } from './usage.ts';

export const QUIET_FAULTS: Readonly<Record<StagedCode, QuietFault>> = {
  'check-failing': checkFails,
  'operation-stuck': operationHangs,
  'clock-skew': clockDrifts,
  'snapshot-overdue': snapshotsFail,
  'oom-kills': processesAreKilled,
  'instance-memory-full': memoryFills,
  'instance-disk-full': diskFills,
  'pool-unreadable': poolHangs,
};
