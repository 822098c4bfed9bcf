import { expect, it } from 'vitest';
import type { ClusterConfig } from './config.ts';
import type { Files } from './files.ts';
import { storedPinFile, withStoredPin } from './stored-pin.ts';
import { fileWith, parse } from './testing/settings.ts';

const [CONFIGURED, TAKEN_OVER] = ['ab'.repeat(32), 'cd'.repeat(32)];
const settings = parse(fileWith({ serverCert: `serverFingerprint: ${CONFIGURED}` }));
const cluster = settings.ok ? settings.config.clusters[0] : undefined;

function reachedWith(kept: string | null): ClusterConfig {
  if (cluster === undefined) throw new Error('the settings name no cluster');
  const files: Files = {
    mode: () => null,
    accessClass: () => 'owner',
    read(path) {
      if (kept === null || path !== storedPinFile('/data', 'prod')) throw new Error('ENOENT');
      return kept;
    },
  };
  return withStoredPin(cluster, '/data', files);
}

it('uses a stored pin only while the pin that it replaces is configured', () => {
  expect(reachedWith(JSON.stringify({ insteadOf: CONFIGURED, fingerprint: TAKEN_OVER }))).toMatchObject({
    serverFingerprint: TAKEN_OVER,
    settingsFingerprint: CONFIGURED,
    serverCertNotAfterMs: null,
  });
  const other = reachedWith(JSON.stringify({ insteadOf: TAKEN_OVER, fingerprint: TAKEN_OVER }));
  expect(other).toEqual(cluster);
});

it.each([null, '', '{', '[]', '{"insteadOf":1}', JSON.stringify({ insteadOf: CONFIGURED, fingerprint: '' })])(
  'ignores a pin file with the content %j',
  (kept) => {
    expect(reachedWith(kept)).toEqual(cluster);
  },
);
