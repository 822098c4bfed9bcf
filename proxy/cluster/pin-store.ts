/** Persists a pin that replaces the configured one, for use after a restart. */
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { type StoredPin, storedPinFile } from '../config/stored-pin.ts';

export type PinStore = { save(key: string, pin: StoredPin): Promise<void> };

/** Owner only, because write access to the file controls which server certificate is trusted. */
const FILE_MODE = 0o600;

export const createPinStore = (dataDir: string): PinStore => ({
  async save(key, pin) {
    const file = storedPinFile(dataDir, key);
    await mkdir(dataDir, { recursive: true });
    await writeFile(`${file}.new`, `${JSON.stringify(pin)}\n`, { mode: FILE_MODE });
    await rename(`${file}.new`, file);
  },
});
