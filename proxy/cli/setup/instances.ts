/** Plans Rollcall's access to instances, and which of them it watches. */
import { z } from 'zod';
import { oneOf } from '../../config/values.ts';
import { isLimitedToProjects } from '../../domain/access/grant.ts';
import { type AdminClient, query } from '../../features/enroll/admin/client.ts';
import { trustMetricsCertificate } from '../../features/enroll/admin/trust-store.ts';
import { fingerprintOf } from '../../features/enroll/client-pair.ts';
import { enrollMetrics } from '../../features/enroll/enroll-metrics.ts';
import type { Change } from './changes.ts';
import { type Setup, editConfig } from './context.ts';
import { readCoverage } from './coverage.ts';
import { parseAnswer } from './dialog.ts';
import { orThrow, usageError } from './error.ts';
import { installScriptlet, planScriptletUpdate } from './scriptlet.ts';
import { type Target, enrollRequest, enrolled, findEnrolled } from './target.ts';

const parseMethod = oneOf(['scriptlet', 'unrestricted', 'none'], 'not a method');
const parseWatch = oneOf(['all', 'autostart'], 'not a set of instances');
const ALL_INSTANCES = '*/*';

const CONSENT = {
  scriptlet: {
    question: 'Install the scriptlet?',
    explanation: [
      'Incus gives read-only access to instances only through an authorization scriptlet. Without it, Rollcall cannot report a stopped instance.',
      '',
      'The scriptlet also authorizes other remote clients, from a copy of the trust store. Run setup again whenever you add or edit a certificate. Until then, a new certificate may be denied, and an edited one may keep its old rights. The Unix socket is not affected.',
      '',
      'Removing it can hang Incus unless you follow docs/enrollment.md#remove-the-scriptlet.',
      '',
      'Limits: docs/enrollment.md#when-the-scriptlet-is-safe',
    ],
  },
  unrestricted: {
    question: 'Make the certificate unrestricted?',
    explanation: [
      'This server has no read-only access to instances. Without access, Rollcall cannot report a stopped instance.',
      '',
      'An unrestricted certificate shows all instances. Rollcall only reads with it, but anyone who obtains its key has full control of the cluster and its hosts.',
    ],
  },
};

export async function planInstances(setup: Setup, target: Target): Promise<Change[]> {
  const { given, dialog } = setup;
  const written = given.values['instance-access'];
  const chosen = written && parseAnswer({ flag: '--instance-access', parse: parseMethod }, written);
  const { admin } = target;
  const cluster = findEnrolled(setup, target);
  const coverage = cluster && (await readCoverage(cluster));
  const hasAccess = coverage ? !isLimitedToProjects(coverage.grant) : admin?.server.hasIdentities === true;
  if (coverage?.grant?.scriptlet && admin !== null)
    return [
      ...(await planScriptletUpdate(setup, target, admin.client)),
      ...(await planWatch(setup, target, false)),
    ];
  if (hasAccess) return planWatch(setup, target, cluster === undefined);
  if (admin === null) {
    if (chosen === undefined || chosen === 'none') return planWatch(setup, target, cluster === undefined);
    throw usageError('--instance-access needs an lxc or incus client', 'use --local or --remote NAME');
  }
  // The summary explains how to replace an earlier restricted certificate with an identity.
  if (admin.server.hasIdentities && chosen === undefined) return planWatch(setup, target, false);

  const best = admin.server.hasScriptlets ? 'scriptlet' : 'unrestricted';
  if (chosen === 'scriptlet' && best !== 'scriptlet')
    throw usageError(
      '--instance-access: this server does not support scriptlets',
      'use unrestricted or none',
    );
  if (chosen === undefined && dialog.isInteractive)
    dialog.section('Access to instances', CONSENT[best].explanation);
  const method = chosen ?? ((await dialog.confirm(CONSENT[best].question, false)) ? best : 'none');
  const watch = await planWatch(setup, target, method !== 'none');
  if (method === 'scriptlet') return [installScriptlet(setup, target, admin.client), ...watch];
  if (method === 'unrestricted') return [liftRestriction(setup, target, admin.client), ...watch];
  // Enrollment adds the metrics certificate, unless it was interrupted or used a token.
  return cluster === undefined || cluster.metrics
    ? watch
    : [addMetrics(setup, target, admin.client), ...watch];
}

const liftRestriction = (setup: Setup, target: Target, client: AdminClient): Change => ({
  target: 'cluster',
  description: 'Make the monitoring certificate unrestricted',
  async apply() {
    const cluster = enrolled(setup, target);
    const path = `/1.0/certificates/${fingerprintOf(cluster.clientCertPem)}`;
    orThrow(await query(client, { method: 'PATCH', path, body: { restricted: false } }, z.unknown()));
    editConfig(setup, [{ set: [...cluster.path, 'allowWriteAccess'], value: true }]);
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
async function planWatch(setup: Setup, target: Target, gainsAccess: boolean): Promise<Change[]> {
  const patterns = findEnrolled(setup, target)?.monitoring?.watch;
  const labels = { all: 'All instances', autostart: 'Only instances with boot.autostart=true' };
  const answer =
    setup.given.values.watch ??
    (gainsAccess && patterns === undefined
      ? await setup.dialog.select('Which instances should raise an alert if they fail?', labels, 'all')
      : 'autostart');
  const watch = parseAnswer({ flag: '--watch', parse: parseWatch }, answer);
  if (watch === 'autostart' || patterns?.include.includes(ALL_INSTANCES)) return [];
  return [
    {
      target: 'host',
      description: 'Watch all instances',
      async apply() {
        editConfig(setup, [
          { append: [...enrolled(setup, target).path, 'watch', 'include'], value: ALL_INSTANCES },
        ]);
        return 'Added all instances to watch.include.';
      },
    },
  ];
}
