/** Persists a pin that replaces the configured one, for use after a restart. */
import { mkdir, rename, writeFile } from 'node:fs/promises';
import { type KeptPin, keptPinFile } from '../config/kept-pin.ts';

export type PinMemory = { keep(key: string, pin: KeptPin): Promise<void> };

/** Owner only, because write access to the file controls which server certificate is trusted. */
const OWNER_ALONE = 0o600;

export const createPinMemory = (dataDir: string): PinMemory => ({
  async keep(key, pin) {
    const file = keptPinFile(dataDir, key);
    await mkdir(dataDir, { recursive: true });
    await writeFile(`${file}.new`, `${JSON.stringify(pin)}\n`, { mode: OWNER_ALONE });
    await rename(`${file}.new`, file);
  },
});
