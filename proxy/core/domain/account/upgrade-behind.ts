import type { Account, AccountProblem } from '#core/wire/account.ts';
import { GRACE_MS } from '../disruptions/grace.ts';
import { UPGRADE_KEY, isMemberOutage } from '../problems/record.ts';
import { endsOf, inState } from './topics.ts';

/**
 * Returns the upgrade if it is the whole story of an incident that is over. The restarts of the daemons are a part of
 * it, even if they cost quorum. Downtime, the loss of a host and a problem that outlasts the upgrade are not.
 */
export function upgradeBehind(account: Account): AccountProblem | undefined {
  const { open, ended } = account;
  const upgrade = endsOf(account).find(({ key }) => key === UPGRADE_KEY);
  if (upgrade === undefined || open.length > 0 || inState(account, 'restarted').length > 0) return undefined;
  const wasHostLost = ended.some((each) => isMemberOutage(each) && each.params.isDaemonOnly !== true);
  const isPart = ({ code, endedAtMs }: AccountProblem): boolean =>
    !(code === 'quorum-lost' && wasHostLost) && (endedAtMs ?? 0) <= (upgrade.endedAtMs ?? 0) + GRACE_MS.start;
  return ended.every(isPart) ? upgrade : undefined;
}
