/** The final report of `rollcall setup`. It describes what was observed, not what was requested. */

import { toDay, toFingerprint } from '#core/config/certificates.ts';
import type { ClusterConfig, Config, TlsConfig } from '#core/config/config.ts';
import { SELF_SIGNED } from '#core/config/options/tls.ts';
import { formatListen } from '#core/config/values.ts';
import { SCRIPTLET_EXTENSION, isLimitedToProjects, readOnlyAdvice } from '#core/domain/access/grant.ts';
import { isWatched } from '#core/domain/instances/instance-watch.ts';
import { capitalize } from '#core/domain/text/clause.ts';
import { shellArg } from '#core/domain/text/shell.ts';
import { IDENTITIES_EXTENSION } from '#core/lxd/read/grant.ts';
import { labelsWithResult } from '#core/lxd/read/permissions.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { ROUTING_EXTENSION } from '../enroll/admin/installed-scriptlet.ts';
import { describeUnresolved } from '../enroll/advice.ts';
import { methodsFor } from './access-choice.ts';
import { findContainer } from './container.ts';
import { type Setup, besideConfig } from './context.ts';
import type { Coverage } from './coverage.ts';

export type Summary = { monitored: string[]; missing: string[] };

export function summarize(
  { alerts }: Config,
  cluster: ClusterConfig,
  coverage: Coverage,
  hasClient: boolean,
): Summary {
  const { server, memberCount, grant, instances, rights } = coverage;
  const product = `${server.product === 'lxd' ? 'LXD' : 'Incus'} ${server.version}`;
  const monitored = [
    `Cluster: ${cluster.name} (${product})`,
    ...(memberCount === null ? [] : [`Members: ${memberCount}`]),
  ];
  const unresolved = describeUnresolved(coverage.unresolved);
  const missing = unresolved === null ? [] : [`${capitalize(unresolved)}.`];

  if (instances !== null) {
    const watched = instances.filter((instance) => isWatched(instance, cluster.monitoring?.watch)).length;
    monitored.push(`Instances: ${watched} of ${instances.length} watched`);
    if (watched < instances.length)
      missing.push('Unwatched instances raise no alerts of their own. See docs/instances.md.');
  }
  if (instances === null || isLimitedToProjects(grant)) {
    const what =
      instances === null
        ? 'Instances: 0 watched, because Rollcall cannot see them.'
        : 'Instances of other projects.';
    missing.push(`${what} ${accessAdvice(cluster, coverage, hasClient)}`);
  }
  const refused = labelsWithResult('refused', rights.reads);
  if (refused.length > 0) missing.push(`The certificate cannot read ${refused.join(', ')}.`);

  if (alerts.channels.length > 0)
    monitored.push(`Alerts: ${alerts.channels.map(({ name }) => name).join(', ')}`);
  else missing.push('No alerts are sent. Add a channel with --alert-type.');
  if (alerts.aliveUrl === null) missing.push('Nobody is notified while this host is down. Add --alive-url.');
  else monitored.push(`This host: heartbeat to ${new URL(alerts.aliveUrl).host}`);
  monitored.push(`Actions: ${cluster.actions === undefined ? 'off' : 'enabled'}`);
  return { monitored, missing };
}

function accessAdvice({ key, name }: ClusterConfig, { server, grant }: Coverage, hasClient: boolean): string {
  const hasIdentities = server.apiExtensions.has(IDENTITIES_EXTENSION);
  if (hasIdentities || !hasClient)
    return `On ${name}, ${readOnlyAdvice({ ...server, hasIdentities }, grant, key, INVOCATION.command)}`;
  const { apiExtensions } = server;
  const [best, other] = methodsFor(
    apiExtensions.has(SCRIPTLET_EXTENSION),
    apiExtensions.has(ROUTING_EXTENSION),
  );
  const alternative = other === undefined ? '' : ` (recommended) or ${other.method}`;
  return `Read docs/enrollment.md#which-token, then add --instance-access ${best.method}${alternative}.`;
}

/** A loopback address usually means that a reverse proxy will connect, and its scheme must match `tls`. */
export const describeUpstream = ({ listen, tls }: Config): string[] =>
  tls === null
    ? [`Without tls in the configuration, a proxy connects to http://${formatListen(listen)}.`]
    : [
        `The configuration has tls, so a proxy must connect to https://${formatListen(listen)}.`,
        'For an http:// upstream, remove tls and restart Rollcall.',
      ];

export function describeSelfSigned(setup: Setup, { pair }: TlsConfig): string[] {
  return [
    'Your browser will show a warning. Compare this SHA-256 fingerprint:',
    toFingerprint(pair.certificate),
    `It expires on ${toDay(pair.notAfterMs)}. To renew it, run setup in its last 30 days.`,
    ...describeCopy(setup),
    'For programs, see docs/access.md#programs.',
    'For kiosks, see docs/wall.md#kiosk-setup.',
  ];
}

function describeCopy(setup: Setup): string[] {
  const path = besideConfig(setup, SELF_SIGNED.cert);
  const need = 'Copy the public certificate to each program and kiosk';
  const container = findContainer(setup);
  if (container !== null)
    return [
      `${need}.`,
      'Get it from the running container:',
      `${container.engine} cp ${container.name}:${shellArg(path, 'FILE')} .`,
    ];
  // Unlike a shell redirection, `install` cannot empty the original.
  return setup.isService ? [`${need}. Get it with:`, `sudo install -m 644 ${path} .`] : [`${need}:`, path];
}
