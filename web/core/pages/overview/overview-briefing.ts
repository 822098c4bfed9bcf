import { evacuationDoubt } from '~domain/maintenance/evacuation-doubt.ts';
import type { BriefingItem } from '~wire/briefing.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';

/** The headline of a healthy cluster names its evacuated members, so their notice is merged into it. */
export function overviewBriefing(
  items: readonly BriefingItem[],
  snapshot: ClusterSnapshot,
): readonly BriefingItem[] {
  const [headline, ...others] = items;
  if (headline?.level !== 'ok') return items;
  const notice = others.find(({ key }) => key.startsWith('notice/evacuated/'));
  if (notice === undefined) return items;
  const members = snapshot.members.filter(({ server_name }) => notice.members.includes(server_name));
  const doubt = evacuationDoubt(members, snapshot);
  const merged = {
    ...notice,
    title: headline.title,
    detail: doubt === '' ? headline.detail : `${doubt}. ${headline.detail}`,
    evidence: [notice.title, ...notice.evidence],
  };
  return [merged, ...others.filter((item) => item !== notice)];
}
