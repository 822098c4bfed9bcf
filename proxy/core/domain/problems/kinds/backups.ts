import { abridge } from '#core/domain/text/abridge.ts';
import { fromSensor } from '../from-sensor.ts';
import { type ProblemKind, did, has, instanceNameOf, textParam } from '../kind.ts';
import { nameList } from '../phrases.ts';

export const backupFailed: ProblemKind = {
  ...fromSensor('backup-failed'),
  notifies: 'none',
  label: 'backup failed',
  wording: {
    present: has('a failed backup'),
    past: did('had a failed backup'),
    // The server cannot tell whether the client saved an export.
    resolved: has('had a later backup with no error on the server'),
  },
  sentence({ problems, first }) {
    const names = problems.map(instanceNameOf);
    const error = abridge(textParam(first, 'error'));
    return names.length === 1
      ? `A backup of ${names[0]} failed: ${error}`
      : `Backups of ${nameList(names)} failed. The error for ${names[0]}: ${error}`;
  },
  nextStep: () => 'Back it up again, or dismiss the notice.',
};
