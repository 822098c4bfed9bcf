/**
 * Reads the server certificate fingerprint that Rollcall accepted at runtime and stored in the data
 * directory. It applies only while the configured fingerprint is unchanged, so editing the configuration
 * always overrides it.
 */

import { join } from 'node:path';
import { z } from 'zod';
import type { Files } from './files.ts';
import type { ClusterConfig } from './options/cluster.ts';

const Fingerprint = z.string().regex(/^[0-9a-f]{64}$/);
const StoredPin = z.object({ insteadOf: Fingerprint, fingerprint: Fingerprint });
export type StoredPin = z.infer<typeof StoredPin>;

export const storedPinFile = (dataDir: string, key: string): string => join(dataDir, `${key}.pin.json`);

/** Returns the fingerprint to use. `text` is the content of the stored pin file, or null if there is none. */
export function effectivePin(configured: string, text: string | null): string {
  const stored = StoredPin.safeParse(parsed(text ?? ''));
  return stored.success && stored.data.insteadOf === configured ? stored.data.fingerprint : configured;
}

export function withStoredPin(cluster: ClusterConfig, dataDir: string, files: Files): ClusterConfig {
  const configured = cluster.serverFingerprint;
  const pin = effectivePin(configured, textOf(files, storedPinFile(dataDir, cluster.key)));
  return pin === configured ? cluster : withPin(cluster, pin);
}

export const withPin = (cluster: ClusterConfig, fingerprint: string): ClusterConfig => ({
  ...cluster,
  serverFingerprint: fingerprint,
  settingsFingerprint: cluster.settingsFingerprint ?? cluster.serverFingerprint,
  serverCertNotAfterMs: null,
});

function textOf(files: Files, path: string): string | null {
  try {
    return files.read(path);
  } catch {
    // Ignore the error, so that the configured fingerprint is used.
    return null;
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}
