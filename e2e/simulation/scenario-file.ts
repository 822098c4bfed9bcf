/** Saves and loads the scenarios that violated an invariant. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Scenario } from './scenario.ts';

export type SavedScenario = Scenario & { invariant: string };

/** Returns the path of the file. */
export function saveScenario(directory: string, saved: SavedScenario): string {
  const file = join(directory, `${saved.invariant}-${saved.seed}.json`);
  mkdirSync(directory, { recursive: true });
  writeFileSync(file, `${JSON.stringify(saved, null, 2)}\n`);
  return file;
}

export const loadScenario = (file: string): SavedScenario => JSON.parse(readFileSync(file, 'utf8'));
