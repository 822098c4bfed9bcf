import { isCutOff } from '#e2e/simulation/truth.ts';
import type { Assert, Evidence } from '../evidence.ts';
import { type Frame, canReadCluster, isHealthy, isInService, memberIn, responds } from '../observability.ts';
import { countedTime, spanOf } from '../records.ts';
import { type Span, between, overlaps, seconds, spansWhere } from '../spans.ts';
import { FRESH_MS, SERVER_STATUS_MS, TICK_MS } from '../tolerances.ts';

/** While its own host is partitioned and the others keep quorum, Rollcall says so and charges them nothing. */
export function cutOffBlamesNobody(evidence: Evidence, assert: Assert): void {
  const { frames, views } = evidence;
  for (const span of spansWhere(frames, ({ truth }) => isCutOff(truth))) {
    const before = between(frames, span.fromMs - FRESH_MS, span.fromMs);
    const isOnlyFault =
      before.every((frame) => canReadCluster(frame) && frame.truth.members.every(isHealthy)) &&
      between(frames, span.fromMs, span.toMs + FRESH_MS).every(isRestIntact);
    if (!isOnlyFault) continue;
    admitsDoubt(evidence, span, assert);
    for (const { name } of before[0]?.truth.members ?? [])
      if (name !== before[0]?.truth.ownHost?.member) chargesNothing(evidence, span, name, assert);
  }
  for (const { atMs, verdict } of views) {
    if (!verdict.reasons.some(({ code }) => code === 'cut-off')) continue;
    const wasAlone = between(frames, atMs - SERVER_STATUS_MS, atMs + TICK_MS).some(reachesNoOtherMember);
    assert(wasAlone, 'false-cut-off', atMs, 'Rollcall could reach another member');
  }
}

const isRestIntact = ({ truth }: Frame): boolean =>
  truth.database !== 'lost' &&
  !truth.isCertificateRejected &&
  truth.members.every((member) =>
    member.name === truth.ownHost?.member
      ? member.isDaemonUp
      : isInService(member) && (isCutOff(truth) || !member.isBlocked),
  );

const reachesNoOtherMember = ({ truth: { members, ownHost } }: Frame): boolean =>
  ownHost !== undefined && members.every((member) => member.name === ownHost.member || !responds(member));

function admitsDoubt({ views }: Evidence, { fromMs, toMs }: Span, assert: Assert): void {
  for (const { atMs, verdict, digest, snapshot } of between(views, fromMs, toMs + FRESH_MS)) {
    assert(verdict.quorum.state !== 'lost', 'quorum-lost', atMs, `the verdict is "${digest}"`);
    if (atMs <= Math.max(fromMs, snapshot.watchedSinceMs) + FRESH_MS || atMs >= toMs) continue;
    const isAdmitted =
      verdict.quorum.state === 'unknown' && verdict.reasons.some(({ code }) => code === 'cut-off');
    assert(isAdmitted, 'not-cut-off', atMs, `the verdict is "${digest}"`);
  }
}

function chargesNothing(evidence: Evidence, span: Span, name: string, assert: Assert): void {
  const { frames, incidents, outages, uptime } = evidence;
  const hadOwnFault = outages.some(
    ({ member, kind, fromMs }) => member === name && (kind !== 'member' || fromMs !== span.fromMs),
  );
  if (hadOwnFault || frames.some((frame) => memberIn(frame, name)?.evacuation !== 'none')) return;
  const blame = incidents
    .flatMap(({ problems }) => problems)
    .find((problem) => problem.subject.member === name && overlaps(spanOf(problem), span));
  assert(!blame, `blamed/${blame?.cause}`, span.fromMs, `an incident says "${blame?.text}"`);
  const { downMs } = countedTime(uptime, name);
  assert(downMs < TICK_MS, 'charged', span.toMs, `the availability of ${name} counts ${seconds(downMs)}`);
}
