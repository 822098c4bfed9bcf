/** Checks that the servers support the API extensions that Rollcall uses. */

import { type Finding, reporterFor } from './finding.ts';

/** Maps each API extension that Rollcall uses to the consequence of a server not supporting it. */
const USED: ReadonlyMap<string, string> = new Map([
  ['clustering', 'it cannot be in a cluster'],
  ['cluster_member_state', 'no member load or memory, and storage pools are read individually'],
  ['clustering_groups', 'no cluster groups'],
  ['resources', 'no hardware'],
  ['storage', 'no storage pools'],
  ['instances', 'no instances'],
  ['instance_all_projects', 'instances cannot be listed across projects'],
  ['operation_description', 'no operations'],
  ['operations_get_query_all_projects', 'operations are read project by project'],
  ['warnings', 'no warnings'],
  ['event_lifecycle', 'no live events'],
]);

/** API extensions by server name. */
export type ExtensionsByServer = ReadonlyMap<string, ReadonlySet<string>>;

/** Returns a note for each extension that all servers lack, and a warning for each that only some lack. */
export function examineExtensions(cluster: string, extensionsByServer: ExtensionsByServer): Finding[] {
  if (extensionsByServer.size === 0) return [];
  const reporter = reporterFor(cluster, cluster);
  const findings = [...USED].flatMap(([extension, without]) => {
    const lacking = [...extensionsByServer]
      .filter(([, offered]) => !offered.has(extension))
      .map(([server]) => server);
    if (lacking.length === 0) return [];
    if (lacking.length === extensionsByServer.size) {
      return [reporter.note('extensions', `without ${extension}: ${without}`, null)];
    }
    const what = `${lacking.join(', ')} without ${extension}, unlike the others: ${without}`;
    return [
      reporter.warning('extensions', what, 'finish the upgrade: all members should run the same version'),
    ];
  });
  return findings.length === 0
    ? [reporter.ok('extensions', `supports all ${USED.size} extensions that Rollcall uses`)]
    : findings;
}
