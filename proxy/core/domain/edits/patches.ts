/** Recognizes the PATCH of a profile, whose instances on other members get no echo. A later one is another edit's. */

import { EVENT_LAG_MS } from './edit-events.ts';
import { type Comparison, type EditRecord, timeOf } from './evidence.ts';
import { type Wave, concerns, wavesOf } from './waves.ts';

/** The event of a PATCH comes first, and only the member that received it sends echoes. */
function isPatch(wave: Wave, profileEvents: readonly EditRecord[]): boolean {
  const { echoes, echoed, sinceMs, readAtMs } = wave;
  if (new Set(echoes.map(({ location }) => location)).size > 1) return false;
  const [afterMs, untilMs] = echoed === null ? [sinceMs, readAtMs] : [echoed.firstMs, echoed.firstMs];
  return profileEvents.some(
    (event) => concerns(event, wave) && afterMs - EVENT_LAG_MS < timeOf(event) && timeOf(event) <= untilMs,
  );
}

/** Returns the inherited differences for which no echo is due. `echoOf` has those that were sent promptly. */
export function patchedAmong(
  inherited: readonly Comparison[],
  echoOf: ReadonlyMap<Comparison, EditRecord>,
  profileEvents: readonly EditRecord[],
): Set<Comparison> {
  const patches = wavesOf(inherited, echoOf).filter((wave) => isPatch(wave, profileEvents));
  return new Set(
    patches.flatMap(({ comparisons, echoes: [echo] }) =>
      comparisons.filter(({ location, evidence }) => !evidence.unconfirmed && location !== echo?.location),
    ),
  );
}
