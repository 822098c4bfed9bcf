/**
 * Modules that the server does not need at startup. Loaded for a CLI command, or when a user adds a cluster
 * in the browser.
 */
export { enroll } from '../features/setup/enroll/enroll.ts';
export { systemFileSystem as systemPlace } from '../features/setup/enroll/system-file-system.ts';
export { systemLookup } from '../features/doctor/dns.ts';
export { testAlerts } from '../features/alerts/cli/alerts.ts';
export { doctorCommand } from '../features/doctor/command.ts';
export { enrollCommand } from '../features/setup/cli/enroll.ts';
export { healthCommand } from '../core/cli/health.ts';
export { history } from '../core/cli/history/history.ts';
export { isMaintenanceCommand, maintenanceCommand } from '../features/maintenance/cli/maintenance.ts';
export { restoreDataOwnership } from '../features/setup/service/data-ownership.ts';
export { passwdCommand } from '../core/cli/passwd.ts';
export { isServiceCommand as isOfService, runService } from '../features/setup/service/service.ts';
export { setupCommand } from '../features/setup/wizard/setup.ts';
export { isTokenCommand as isOfTokens, token } from '../core/cli/token.ts';
export { unenrollCommand } from '../features/setup/cli/unenroll.ts';
export { isUserCommand, userCommand } from '../core/cli/user.ts';
