/** Predicts the effects of an action from freshly fetched cluster data. */

import type { Cluster } from '#core/cluster/cluster.ts';
import { withMembers } from '#core/cluster/state/snapshot.ts';
import { isHiddenValue } from '#core/domain/members/hidden-value.ts';
import { productName } from '#core/domain/members/member-status.ts';
import { isStandalone } from '#core/domain/members/standalone.ts';
import { rulesFor } from '#core/domain/placement/rules.ts';
import { macsOf } from '#core/lxd/read/instances.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import type { Action, ActionPreview } from '#core/wire/action.ts';
import type { ClusterSnapshot, Failure } from '#core/wire/snapshot.ts';
import { NO_CERTIFICATE, actAs } from '../acting.ts';
import { readCurrentSettings } from '../current-settings.ts';
import { fixedIn, notOffered } from '../requests.ts';
import { type Assessment, assess } from './assess.ts';
import type { Context } from './findings.ts';
import { readContext } from './read-context.ts';

export type { Assessment };

export const refusedPreview = (refusal: string, observedAtMs: number): ActionPreview => ({
  fixed: [],
  refusal,
  effects: [],
  instances: [],
  risks: {},
  current: null,
  toType: null,
  observedAtMs,
});

/** `context` is missing if the action was refused before the cluster's state was read. */
type LiveAssessment = Assessment & { context?: Context };

/** With `otherMembers`, the returned context can also be used to assess evacuations of those members. */
export async function assessAction(
  cluster: Cluster,
  action: Action,
  now: () => number,
  otherMembers: readonly string[] = [],
): Promise<Result<LiveAssessment, Failure>> {
  const calls = cluster.actor();
  if (calls === null) return err(NO_CERTIFICATE);
  const acting = actAs(calls);
  const info = await acting.server();
  if (!info.ok) return info;
  const server = info.value;
  const fixed = fixedIn(action, server);
  const refused = (refusal: string, blocker: Assessment['blocker'] = null): Result<Assessment, Failure> =>
    ok({ preview: { ...refusedPreview(refusal, now()), fixed }, blocker });

  const unsupported = notOffered(action, server);
  if (unsupported !== null) return refused(unsupported);
  const changesCluster = 'member' in action || 'group' in action || 'warning' in action;
  const [members, forbidden] = await Promise.all([
    isStandalone(cluster.view().snapshot) ? ok(cluster.view().snapshot.members) : acting.members(),
    changesCluster ? acting.refusal(server, productName(server)) : null,
  ]);
  if (!members.ok) {
    // Block an evacuation that could crash the daemon. The check for that needs the member list, and the
    // database may recover in time for the request to be executed.
    const mayCrash = action.kind === 'evacuate' && rulesFor(server).crashesOnDiskWithoutPool;
    return refused(
      `The cluster database is not responding: ${members.error.message}`,
      mayCrash ? 'daemon-crash' : null,
    );
  }
  if (forbidden !== null) return refused(forbidden);

  const polled = cluster.view().snapshot;
  const listed = withMembers(polled, members.value, polled.cluster.answeringMember, now());
  const snapshot = withUnavailable(listed, polled);
  const isEdit = action.kind === 'edit-member' || action.kind === 'edit-group';
  const nowMs = now();
  const usage = () => cluster.members.usage.readings(cluster.members.usage.freshMembers(nowMs), nowMs);
  const [read, current] = await Promise.all([
    readContext(acting, action, { snapshot, server, nowMs, usage }, otherMembers),
    isEdit ? readCurrentSettings(acting, action, server) : ok(null),
  ]);
  const context = withOwnHost(read, cluster);
  const { preview, ...assessment } = assess(action, context);
  if (!current.ok && preview.refusal === null)
    return refused(`The current settings could not be read: ${current.error.message}`);
  let settings = current.ok ? current.value : null;
  if (action.kind === 'edit-member' && settings !== null) {
    const { config = {} } = settings;
    const [key] =
      Object.entries(action.config ?? {}).find(
        ([name, value]) => isHiddenValue(value) && !(name in config),
      ) ?? [];
    if (key !== undefined)
      return refused(`${key}: a hidden value cannot be copied to another key. Enter the value.`);
    settings = { ...settings, config: cluster.userKeys().hide(config) };
  }
  return ok({ ...assessment, context, preview: { ...preview, fixed, current: settings } });
}

/** The certificate for actions may see Rollcall's instance where the one for monitoring does not. */
function withOwnHost(context: Context, cluster: Cluster): Context {
  const { snapshot, state } = context;
  if (snapshot.cluster.ownHost !== undefined) return context;
  const ownHost = cluster.findOwnHost(
    snapshot,
    state.instances.map((each) => ({
      ...each,
      macs: macsOf(each.config, Object.values(each.expanded_devices)),
    })),
  );
  return ownHost === undefined
    ? context
    : { ...context, snapshot: { ...snapshot, cluster: { ...snapshot.cluster, ownHost } } };
}

/** A new member list does not include the unavailable pools and networks, which are polled separately. */
function withUnavailable(listed: ClusterSnapshot, polled: ClusterSnapshot): ClusterSnapshot {
  const byUrl = new Map(polled.members.map(({ url, unavailable }) => [url, unavailable]));
  const members = listed.members.map((member) => {
    const unavailable = byUrl.get(member.url);
    return unavailable === undefined ? member : { ...member, unavailable };
  });
  return { ...listed, members };
}
