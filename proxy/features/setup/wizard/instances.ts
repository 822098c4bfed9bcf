/** Plans Rollcall's access to instances, and which of them it watches. */

import { z } from 'zod';
import { oneOf } from '#core/config/values.ts';
import { isLimitedToProjects } from '#core/domain/access/grant.ts';
import { type AdminClient, query } from '../enroll/admin/client.ts';
import { trustMetricsCertificate } from '../enroll/admin/trust-store.ts';
import { fingerprintOf } from '../enroll/client-pair.ts';
import { enrollMetrics } from '../enroll/enroll-metrics.ts';
import { askAccess } from './access-choice.ts';
import type { Change } from './changes.ts';
import { type Setup, editConfig, readConfig } from './context.ts';
import { readCoverage } from './coverage.ts';
import { parseAnswer } from './dialog.ts';
import { orThrow, usageError } from './error.ts';
import { installScriptlet, planScriptletUpdate } from './scriptlet.ts';
import { type Target, enrollRequest, enrolled, findEnrolled } from './target.ts';

const parseMethod = oneOf(['scriptlet', 'unrestricted', 'none'], 'not a method');
const parseWatch = oneOf(['all', 'autostart'], 'not a set of instances');
const ALL_INSTANCES = '*/*';

/** `options` belong in the entry of a new cluster. */
type InstancePlan = { changes: Change[]; options: object };

/**
 * A later run asks which instances to watch only if they are not visible yet. The answer is therefore saved before
 * Rollcall gains access: with the cluster if it is new, and otherwise as the first change.
 */
export async function planInstances(setup: Setup, target: Target): Promise<InstancePlan> {
  const { changes, gainsAccess } = await planAccess(setup, target);
  if (!(await addsAllInstances(setup, target, gainsAccess))) return { changes, options: {} };
  return { changes: [watchAll(setup, target), ...changes], options: { watch: { include: [ALL_INSTANCES] } } };
}

async function planAccess(
  setup: Setup,
  target: Target,
): Promise<{ changes: Change[]; gainsAccess: boolean }> {
  const { given, dialog } = setup;
  const written = given.values['instance-access'];
  const chosen = written && parseAnswer({ flag: '--instance-access', parse: parseMethod }, written);
  const { admin } = target;
  const cluster = findEnrolled(setup, target);
  const coverage = cluster && (await readCoverage(cluster, readConfig(setup).dataDir));
  const hasAccess = coverage ? !isLimitedToProjects(coverage.grant) : admin?.server.hasIdentities === true;
  if (coverage?.grant?.scriptlet && admin !== null)
    return { changes: await planScriptletUpdate(setup, target, admin.client), gainsAccess: false };
  const unchanged = { changes: [], gainsAccess: cluster === undefined };
  if (hasAccess) return unchanged;
  if (admin === null) {
    if (chosen === undefined || chosen === 'none') return unchanged;
    throw usageError('--instance-access needs an lxc or incus client', 'use --local or --remote NAME');
  }
  // The summary explains how to replace an earlier restricted certificate with an identity.
  if (admin.server.hasIdentities && chosen === undefined) return unchanged;

  if (chosen === 'scriptlet' && !admin.server.hasScriptlets)
    throw usageError(
      '--instance-access: this server does not support scriptlets',
      'use unrestricted or none',
    );
  const method = chosen ?? (dialog.isInteractive ? await askAccess(dialog, admin) : 'none');
  // Enrollment adds the metrics certificate, unless that failed or it used a token.
  const changes = cluster === undefined || cluster.metrics ? [] : [addMetrics(setup, target, admin.client)];
  if (method === 'scriptlet') changes.push(installScriptlet(setup, target, admin.client));
  if (method === 'unrestricted') changes.push(liftRestriction(setup, target, admin.client));
  return { changes, gainsAccess: method !== 'none' };
}

const liftRestriction = (setup: Setup, target: Target, client: AdminClient): Change => ({
  target: 'cluster',
  description: 'Make the monitoring certificate unrestricted',
  async apply() {
    const cluster = enrolled(setup, target);
    const path = `/1.0/certificates/${fingerprintOf(cluster.clientCertPem)}`;
    // The consent is saved first, because a later run skips this change once the certificate is unrestricted.
    editConfig(setup, [{ set: [...cluster.path, 'allowWriteAccess'], value: true }]);
    orThrow(await query(client, { method: 'PATCH', path, body: { restricted: false } }, z.unknown()));
    return 'Made the monitoring certificate unrestricted.';
  },
});

const addMetrics = (setup: Setup, target: Target, client: AdminClient): Change => ({
  target: 'cluster',
  description: 'Trust a metrics certificate',
  async apply() {
    const request = { ...enrollRequest(setup, enrolled(setup, target).name), renew: false };
    orThrow(
      await enrollMetrics({ ...request, trust: (certPem) => trustMetricsCertificate(client, certPem) }),
    );
    return 'Added a metrics certificate.';
  },
});

/** Asks only when instances become visible, so that a repeated run keeps the earlier answer. */
async function addsAllInstances(setup: Setup, target: Target, gainsAccess: boolean): Promise<boolean> {
  const patterns = findEnrolled(setup, target)?.monitoring?.watch;
  const labels = { all: 'All instances', autostart: 'Only instances with boot.autostart=true' };
  const answer =
    setup.given.values.watch ??
    (gainsAccess && patterns === undefined
      ? await setup.dialog.select('Which instances should raise an alert if they fail?', labels, 'all')
      : 'autostart');
  const watch = parseAnswer({ flag: '--watch', parse: parseWatch }, answer);
  return watch === 'all' && patterns?.include.includes(ALL_INSTANCES) !== true;
}

const watchAll = (setup: Setup, target: Target): Change => ({
  target: 'host',
  description: 'Watch all instances',
  async apply() {
    const { path, monitoring } = enrolled(setup, target);
    if (monitoring?.watch?.include.includes(ALL_INSTANCES) !== true)
      editConfig(setup, [{ append: [...path, 'watch', 'include'], value: ALL_INSTANCES }]);
    return 'Added all instances to watch.include.';
  },
});
