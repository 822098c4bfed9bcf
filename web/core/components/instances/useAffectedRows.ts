import { useMemo, useState } from 'react';
import { instanceId } from '~domain/instances/instance.ts';
import type { AffectedScope } from '#web/core/url/affected.ts';
import { rowsInScope } from './affected-rows.ts';
import type { Findings } from './findings.ts';
import type { InstanceRow } from './instance-rows.ts';

/** Limits the rows to a scope, and remembers them because a further fault can replace the problem that listed them. */
export function useAffectedRows(
  all: readonly InstanceRow[],
  findings: Findings,
  scope: AffectedScope | null,
  at: number | 'live',
): readonly InstanceRow[] {
  const view = JSON.stringify([scope, at]);
  const [held, setHeld] = useState<{ view: string; ids: ReadonlySet<string> } | null>(null);
  const earlier = held?.view === view ? held.ids : null;
  const rows = useMemo(
    () => (scope ? rowsInScope(all, findings, scope, earlier) : all),
    [all, findings, scope, earlier],
  );
  // The rows are unknown until the list has loaded.
  if (scope !== null && all.length > 0) {
    const ids = rows.map(instanceId);
    const isHeld = earlier?.size === ids.length && ids.every((id) => earlier.has(id));
    if (!isHeld) setHeld({ view, ids: new Set(ids) });
  }
  return rows;
}
