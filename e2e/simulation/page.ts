/** Claims that the web app derives from a response. The checker receives them as observations. */

import { diagnoseUnreachable } from '#core/domain/members/unreachable.ts';
import type { ReadPage } from './checker.ts';

export const readPage: ReadPage = ({ snapshot, verdict }, atMs) => {
  const named = new Set(
    verdict.reasons.flatMap(({ code, members }) => (code === 'silent' || code === 'offline' ? members : [])),
  );
  const down = snapshot.members.filter(({ server_name }) => named.has(server_name));
  const diagnosis = diagnoseUnreachable(down, snapshot, atMs).find(({ cause }) => cause === 'daemon-down');
  return { probablyRunning: diagnosis?.members.map(({ server_name }) => server_name) ?? [] };
};
