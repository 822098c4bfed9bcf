import type { Page } from '@playwright/test';
import { MINUTE_MS } from '#core/domain/time.ts';
import { IncidentsResponse } from '#core/wire/incident.ts';
import { WIDE_DARK, applyVariant, capture, visit } from './capture.ts';

/** Captures the steps of docs/incident-review.md in the demo at `url`. */
export async function captureReview(page: Page, url: string): Promise<void> {
  const response = await page.request.get(`${url}/api/incidents?state=resolved&q=elm`);
  const incident = IncidentsResponse.parse(await response.json()).items.find(
    ({ title, startedAtMs, endedAtMs }) =>
      title.startsWith('elm') && (endedAtMs ?? 0) - startedAtMs > 30 * MINUTE_MS,
  );
  if (incident === undefined) throw new Error('the demo has no long outage of elm');
  const { id, cluster, startedAtMs } = incident;
  const at = (minutes: number): string => new Date(startedAtMs + minutes * MINUTE_MS).toISOString();
  const [beforeEdit, afterReturn] = [at(-32), at(43)];

  await applyVariant(page, WIDE_DARK);
  await visit(page, `${url}/incidents/${id}`);
  await page.getByText('Grew most').first().waitFor();
  await capture(page, 'review-incident.png', true);
  const home = `${url}/clusters/${cluster}`;
  await visit(page, `${home}/timeline?from=${at(-60)}&to=${at(70)}&sel=${beforeEdit}..${afterReturn}`);
  await page.getByRole('list', { name: 'Summary of events' }).waitFor();
  await capture(page, 'review-timeline.png', false);
  await visit(page, `${home}/compare?from=${beforeEdit}&to=${afterReturn}`);
  await capture(page, 'review-compare.png', false);
}
