import { afterAll, beforeAll, describe, it } from 'vitest';
import { actionChecks } from './checks/actions.ts';
import { certificateChecks } from './checks/certificates.ts';
import { eventChecks } from './checks/events.ts';
import { faultChecks } from './checks/faults.ts';
import { groupChecks } from './checks/groups.ts';
import { instanceChecks } from './checks/instances.ts';
import { joiningChecks, leavingChecks } from './checks/joining.ts';
import { maintenanceChecks } from './checks/maintenance.ts';
import { memberChecks } from './checks/members.ts';
import { operationChecks } from './checks/operations.ts';
import { permissionChecks } from './checks/permissions.ts';
import { resourceChecks } from './checks/resources.ts';
import { serverChecks } from './checks/server.ts';
import { storageChecks } from './checks/storage.ts';
import { visibilityChecks } from './checks/visibility.ts';
import { warningChecks } from './checks/warnings.ts';
import { workEventChecks } from './checks/work-events.ts';
import { writeAccessChecks } from './checks/write-access.ts';
import { makeSubject, type Subject } from './subject.ts';
import type { Target } from './targets.ts';

/** Starts a cluster for the checks, or skips them if it is unavailable. */
export function onCluster(target: Target, checks: (subject: () => Subject) => void): void {
  describe(target.title, () => {
    if ('missing' in target) {
      it.skip(`not here: ${target.missing}`);
      return;
    }
    let subject: Subject | undefined;
    const current = () => {
      if (!subject) throw new Error('the cluster has not been started');
      return subject;
    };
    beforeAll(async () => {
      subject = await makeSubject(await target.start(), target.traits);
    });
    afterAll(() => subject?.close());
    checks(current);
  });
}

/** Runs the same checks on real and simulated clusters, which verifies the simulator. */
export function checkCluster(target: Target): void {
  const isReal = 'real' in target && target.real;
  onCluster(target, (current) => {
    // Ordered from least to most disruptive. The checks up to maintenance restore the cluster's state.
    serverChecks(current);
    memberChecks(current);
    groupChecks(current);
    permissionChecks(current);
    certificateChecks(current);
    resourceChecks(current);
    storageChecks(current);
    instanceChecks(current);
    visibilityChecks(current);
    warningChecks(current);
    operationChecks(current);
    if (isReal) writeAccessChecks(current);
    eventChecks(current);
    workEventChecks(current);
    maintenanceChecks(current);
    // In `npm test`, proxy/features/actions covers actions on the simulator.
    actionChecks(current, isReal ? [] : ['slow']);
    joiningChecks(current);
    faultChecks(current);
    leavingChecks(current);
  });
}
