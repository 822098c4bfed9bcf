/** Looks up a configured cluster and its files, for `--renew`, `--accept` and `--actions`. */
import { X509Certificate, createPrivateKey } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import { keptPinFile, pinInForce } from '../../config/kept-pin.ts';
import { parseEndpoint, parseFingerprint } from '../../config/values.ts';
import type { PinnedIdentity } from '../../lxd/pinned-connector.ts';
import { type Result, err, ok } from '../../result.ts';
import { fingerprintOf } from './client-pair.ts';
import { type EnrollFailure, reasonOf, settings } from './failure.ts';
import type { Place } from './place.ts';
import { clusterIn } from './settings.ts';

export type KnownCluster = {
  name: string;
  /** URL-safe, so it can be used in suggested commands. */
  id: string;
  endpoints: string[];
  /** The effective SHA-256 fingerprint of the cluster certificate, as 64 lowercase hex digits. */
  pin: string;
  /** Absolute paths. `serverCert` is null if the configuration uses `serverFingerprint`. */
  files: { config: string; clientCert: string; clientKey: string; serverCert: string | null };
};

export type ClientFiles = Pick<KnownCluster['files'], 'clientCert' | 'clientKey'>;

/** `dataDir` is used to find a stored pin that overrides the configured one. Null if unknown. */
export function findCluster(
  place: Place,
  configPath: string,
  name: string,
  dataDir: string | null,
): Result<KnownCluster, EnrollFailure> {
  const text = readIn(place, configPath);
  if (!text.ok) return text;
  const found = clusterIn(text.value, name);
  if (!found.ok)
    return err(settings(`${configPath} ${found.error}`, 'run rollcall check to list the clusters'));
  const { clientCert, clientKey, serverCert, serverFingerprint } = found.value;
  const endpoints = found.value.endpoints.flatMap((each) => {
    const endpoint = parseEndpoint(each);
    return endpoint.ok ? [endpoint.value] : [];
  });
  const directory = dirname(configPath);
  const serverFile = serverCert === null ? null : resolve(directory, serverCert);
  const written = serverFile === null ? pinOf(serverFingerprint ?? '') : certificatePin(place, serverFile);
  const kept = dataDir === null ? null : readIn(place, keptPinFile(dataDir, found.value.id));
  const pin = written === null ? null : pinInForce(written, kept?.ok === true ? kept.value : null);
  if (pin === null || endpoints.length === 0 || clientCert === null || clientKey === null) {
    const what = `${configPath} has incomplete connection details for ${name}`;
    return err(settings(what, 'correct it; run rollcall check for details'));
  }
  return ok({
    name,
    id: found.value.id,
    endpoints,
    pin,
    files: {
      config: configPath,
      clientCert: resolve(directory, clientCert),
      clientKey: resolve(directory, clientKey),
      serverCert: serverFile,
    },
  });
}

function pinOf(text: string): string | null {
  const pin = parseFingerprint(text);
  return pin.ok ? pin.value : null;
}

function certificatePin(place: Place, path: string): string | null {
  try {
    return fingerprintOf(place.read(path) ?? '');
  } catch {
    return null;
  }
}

/** Reads a required file. */
function readIn(place: Place, path: string): Result<string, EnrollFailure> {
  try {
    const text = place.read(path);
    return text === null ? err(settings(`${path} does not exist`, 'check the path')) : ok(text);
  } catch (error) {
    return err(settings(`${path} cannot be read: ${reasonOf(error)}`, 'make it readable'));
  }
}

/** Loads a client certificate and key, and verifies that they match. */
export function identityIn(
  place: Place,
  { clientCert, clientKey }: ClientFiles,
  pin: string,
): Result<PinnedIdentity, EnrollFailure> {
  const [certPem, keyPem] = [readIn(place, clientCert), readIn(place, clientKey)];
  if (!certPem.ok) return certPem;
  if (!keyPem.ok) return keyPem;
  if (!belongTogether(certPem.value, keyPem.value)) {
    const what = `${clientCert} and ${clientKey} are not a matching certificate and key`;
    return err(settings(what, 'restore both files, or enroll again under another name'));
  }
  return ok({ clientCertPem: certPem.value, clientKeyPem: keyPem.value, serverFingerprint: pin });
}

function belongTogether(certPem: string, keyPem: string): boolean {
  try {
    return new X509Certificate(certPem).checkPrivateKey(createPrivateKey(keyPem));
  } catch {
    return false;
  }
}
