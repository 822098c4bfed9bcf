import { setTimeout as sleep } from 'node:timers/promises';
import { describeIncidentEvent, type IncidentEvent, playIncident } from '../clusters/incident.ts';
import { observeLxd } from '../system/lxd-observer.ts';
import { CLUSTER, type ScreenshotEnvironment } from './environment.ts';
import { captureIncident } from './review-pictures.ts';

/** How long each failure lasts after the cluster detects it, so that it is visible on the timeline. */
const LINGER_MS = 20_000;
/** The quiet period before and after the incident. */
const QUIET_MS = 40_000;

/** Causes an incident, then takes the screenshots for docs/incident-review.md. */
export async function captureReview({ cluster, watch, page, url }: ScreenshotEnvironment): Promise<void> {
  const waitUntilHealthy = (): Promise<void> =>
    page.getByRole('heading', { level: 1, name: 'All 3 members are online' }).waitFor();
  await page.goto(`${url}/clusters/${CLUSTER}`);
  await waitUntilHealthy();
  const beganAtMs = Date.now();
  await sleep(QUIET_MS);
  const truth = observeLxd(cluster);
  let events: IncidentEvent[];
  try {
    events = await playIncident({
      cluster,
      truth,
      watch,
      linger: () => sleep(LINGER_MS),
      tell: (happening) => process.stdout.write(`${describeIncidentEvent(happening)}\n`),
    });
  } finally {
    await truth.close();
  }
  await waitUntilHealthy();
  await sleep(QUIET_MS);
  await captureIncident(page, url, { beganAtMs, endedAtMs: Date.now(), events });
}
