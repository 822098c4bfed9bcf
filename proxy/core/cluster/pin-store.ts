/**
 * Persists the fingerprint of a renewed cluster certificate, so that it still replaces the configured one
 * after a restart.
 */

import { mkdir, rename, writeFile } from 'node:fs/promises';
import { type StoredPin, storedPinFile } from '../config/stored-pin.ts';

export type PinStore = { save(key: string, pin: StoredPin): Promise<void> };

/** Only the owner may access the file, because it determines which server certificate is trusted. */
const FILE_MODE = 0o600;

export const createPinStore = (dataDir: string): PinStore => ({
  async save(key, pin) {
    const file = storedPinFile(dataDir, key);
    await mkdir(dataDir, { recursive: true });
    await writeFile(`${file}.new`, `${JSON.stringify(pin)}\n`, { mode: FILE_MODE });
    await rename(`${file}.new`, file);
  },
});
