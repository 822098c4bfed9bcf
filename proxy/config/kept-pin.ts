/**
 * A certificate pin that Rollcall adopted at runtime and stored in the data directory. It applies only while
 * the configured pin is unchanged, so editing the configuration always overrides it.
 */
import { join } from 'node:path';
import { z } from 'zod';
import type { ClusterConfig } from './config.ts';
import type { Files } from './files.ts';

const Fingerprint = z.string().regex(/^[0-9a-f]{64}$/);
const KeptPin = z.object({ insteadOf: Fingerprint, fingerprint: Fingerprint });
export type KeptPin = z.infer<typeof KeptPin>;

export const keptPinFile = (dataDir: string, key: string): string => join(dataDir, `${key}.pin.json`);

/** Returns the fingerprint to use. `text` is the content of the stored pin file, or null if there is none. */
export function pinInForce(configured: string, text: string | null): string {
  const kept = KeptPin.safeParse(parsed(text ?? ''));
  return kept.success && kept.data.insteadOf === configured ? kept.data.fingerprint : configured;
}

export function withKeptPin(cluster: ClusterConfig, dataDir: string, files: Files): ClusterConfig {
  const configured = cluster.serverFingerprint;
  const pin = pinInForce(configured, textOf(files, keptPinFile(dataDir, cluster.key)));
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
    // Fall back to the configured pin.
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
