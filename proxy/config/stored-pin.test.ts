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

it('is in force for as long as the settings pin the one that it is in place of', () => {
  expect(reachedWith(JSON.stringify({ insteadOf: CONFIGURED, fingerprint: TAKEN_OVER }))).toMatchObject({
    serverFingerprint: TAKEN_OVER,
    settingsFingerprint: CONFIGURED,
    serverCertNotAfterMs: null,
  });
  const other = reachedWith(JSON.stringify({ insteadOf: TAKEN_OVER, fingerprint: TAKEN_OVER }));
  expect(other).toEqual(cluster);
});

it.each([null, '', '{', '[]', '{"insteadOf":1}', JSON.stringify({ insteadOf: CONFIGURED, fingerprint: '' })])(
  'is not there where the file has %j',
  (kept) => {
    expect(reachedWith(kept)).toEqual(cluster);
  },
);
