/**
 * The file in which a command records an unfinished task for the cluster with this certificate. A running Rollcall
 * also looks for it, to distinguish `unenroll` from a configuration that lost its clusters by accident.
 */
export const progressFile = (configPath: string, task: string, fingerprint: string): string =>
  `${configPath}.${task}-${fingerprint.slice(0, 12)}.tmp`;
