/** Writes audit log entries for the start of a run and for its commands. */

import type { Audit } from '#core/http/audit.ts';
import type { MaintenanceCommand } from '#core/wire/maintenance-run.ts';
import { ID_PREFIX_LENGTH } from '../actions/audit.ts';
import type { Requester } from '../actions/stored-run.ts';
import type { RollingRun } from './run.ts';

const prefixOf = ({ id, cluster }: RollingRun): string => `${id.slice(0, ID_PREFIX_LENGTH)} ${cluster}:`;

export function auditStart(audit: Audit, run: RollingRun): void {
  const names = run.members.map(({ name }) => name).join(', ');
  audit.add('maintenance-started', run.requester, run.requester.address, `${prefixOf(run)} ${names}`);
}

export function auditCommand(
  audit: Audit,
  run: RollingRun,
  { command, member, gates }: MaintenanceCommand,
  requester: Requester,
): void {
  // Each gate gets its own entry, because a long detail is truncated.
  const details =
    command === 'override'
      ? [...new Set(gates)].map((gate) => `override gate ${gate} for ${member}`)
      : [member === undefined ? command : `${command} ${member}`];
  for (const detail of details)
    audit.add('maintenance-command', requester, requester.address, `${prefixOf(run)} ${detail}`);
}
