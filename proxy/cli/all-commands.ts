/**
 * Modules that the server does not need at startup. Loaded for a CLI command, or when a user adds a cluster
 * in the browser.
 */
export { enroll } from '../features/enroll/enroll.ts';
export { systemFileSystem as systemPlace } from '../features/enroll/system-file-system.ts';
export { systemLookup } from '../features/doctor/dns.ts';
export { testAlerts } from './alerts.ts';
export { doctorCommand } from './doctor.ts';
export { enrollCommand } from './enroll.ts';
export { healthCommand } from './health.ts';
export { history } from './history/history.ts';
export { isMaintenanceCommand, maintenanceCommand } from './maintenance/maintenance.ts';
export { restoreDataOwnership } from './service/data-ownership.ts';
export { passwdCommand } from './passwd.ts';
export { isServiceCommand as isOfService, runService } from './service/service.ts';
export { setupCommand } from './setup/setup.ts';
export { isTokenCommand as isOfTokens, token } from './token.ts';
export { unenrollCommand } from './unenroll.ts';
export { isUserCommand, userCommand } from './user.ts';
