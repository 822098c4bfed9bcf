import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { NOW_MS, offline, snapshotOf, vitals } from '~domain/testing/snapshots.ts';
import { toRow } from './member-rows.ts';
import { memoryCell } from './metric-cells.tsx';

it.each([
  [NOW_MS - 5000, 'updated 5 s ago'],
  // The history reports its own time for a value that was still fresh.
  [NOW_MS, 'last known'],
])('labels the memory of a down member that was read at %d as "%s"', (resourcesAtMs, label) => {
  const member = offline('node-1', undefined, { vitals: vitals({ resourcesAtMs }) });
  const row = { ...toRow(member, snapshotOf(), NOW_MS), changed: false, namesInstances: true, history: null };
  expect(renderToStaticMarkup(memoryCell(row, NOW_MS))).toContain(`title="${label}"`);
});
