import { createContext, use } from 'react';
import type { ClusterView } from '~wire/delta.ts';
import type { Member } from '~wire/snapshot.ts';
import type { At } from '#web/core/url/at.tsx';
import { enumParam } from '#web/core/url/param.ts';

/** Which instances the table lists. */
export const SHOWN = enumParam('list', ['largest', 'all']);

/** A null `member` stands for the whole cluster. */
export type UsageScope = { cluster: string; member: Member | null; at: At; view: ClusterView; nowMs: number };

export const UsageScopeContext = createContext<UsageScope | null>(null);

export function useUsageScope(): UsageScope {
  const scope = use(UsageScopeContext);
  if (scope === null) throw new Error('useUsageScope must be used inside UsageView.');
  return scope;
}
