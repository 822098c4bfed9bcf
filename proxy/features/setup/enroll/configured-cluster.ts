/** Looks up a configured cluster and its files, for `--renew`, `--accept` and `--actions`. */

import { X509Certificate, createPrivateKey } from 'node:crypto';
import { dirname, resolve } from 'node:path';
import { endpointCacheFile, parseEndpointCache } from '#core/cluster/endpoint-cache.ts';
import { bundleProblem } from '#core/config/certificates.ts';
import { storedPinFile, effectivePin } from '#core/config/stored-pin.ts';
import { parseEndpoint, parseFingerprint } from '#core/config/values.ts';
import { type KnownAddresses, NO_ADDRESSES, knownOrigins } from '#core/lxd/endpoints.ts';
import type { PinnedIdentity } from '#core/lxd/pinned-connector.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { fingerprintOf } from './client-pair.ts';
import { clusterIn } from './edit-config.ts';
import { type EnrollFailure, reasonOf, configFailure } from './failure.ts';
import type { EnrollFileSystem } from './file-system.ts';

export type ConfiguredCluster = {
  name: string;
  /** The cluster ID is URL-safe, so suggested shell commands can include it without quoting. */
  id: string;
  /** The addresses in the configuration. */
  endpoints: string[];
  /** Those addresses, followed by the ones that monitoring has discovered. */
  origins: string[];
  /** The effective SHA-256 fingerprint of the cluster certificate, as 64 lowercase hex digits. */
  pin: string;
  /** Absolute paths. `serverCert` is null if the configuration uses `serverFingerprint`. */
  files: { config: string; clientCert: string; clientKey: string; serverCert: string | null };
};

export type ClientFiles = Pick<ConfiguredCluster['files'], 'clientCert' | 'clientKey'>;

/**
 * `dataDir` may contain a stored fingerprint that overrides the configured one. Pass null if the directory is
 * unknown.
 */
export function findCluster(
  place: EnrollFileSystem,
  configPath: string,
  name: string,
  dataDir: string | null,
): Result<ConfiguredCluster, EnrollFailure> {
  const text = readRequired(place, configPath);
  if (!text.ok) return text;
  const found = clusterIn(text.value, name);
  if (!found.ok)
    return err(
      configFailure(`${configPath} ${found.error}`, `run ${INVOCATION.command} check to list the clusters`),
    );
  const { clientCert, clientKey, serverCert, serverFingerprint } = found.value;
  const endpoints = [...found.value.endpoints, ...found.value.memberAddresses].flatMap((each) => {
    const endpoint = parseEndpoint(each);
    return endpoint.ok ? [endpoint.value] : [];
  });
  const directory = dirname(configPath);
  const serverFile = serverCert === null ? null : resolve(directory, serverCert);
  const configuredPin =
    serverFile === null ? pinOf(serverFingerprint ?? '') : certificatePin(place, serverFile);
  const storedPin = dataDir === null ? null : readRequired(place, storedPinFile(dataDir, found.value.id));
  const pin =
    configuredPin === null
      ? null
      : effectivePin(configuredPin, storedPin?.ok === true ? storedPin.value : null);
  if (pin === null || endpoints.length === 0 || clientCert === null || clientKey === null) {
    const what = `${configPath} has incomplete connection details for ${name}`;
    return err(configFailure(what, `correct it; run ${INVOCATION.command} check for details`));
  }
  return ok({
    name,
    id: found.value.id,
    endpoints,
    origins: knownOrigins({ endpoints }, readDiscovered(place, dataDir, found.value.id)),
    pin,
    files: {
      config: configPath,
      clientCert: resolve(directory, clientCert),
      clientKey: resolve(directory, clientKey),
      serverCert: serverFile,
    },
  });
}

function readDiscovered(place: EnrollFileSystem, dataDir: string | null, id: string): KnownAddresses {
  try {
    const text = dataDir === null ? null : place.read(endpointCacheFile(dataDir, id));
    return text === null ? NO_ADDRESSES : parseEndpointCache(text);
  } catch {
    // The file is only a cache.
    return NO_ADDRESSES;
  }
}

function pinOf(text: string): string | null {
  const pin = parseFingerprint(text);
  return pin.ok ? pin.value : null;
}

function certificatePin(place: EnrollFileSystem, path: string): string | null {
  try {
    return fingerprintOf(place.read(path) ?? '');
  } catch {
    return null;
  }
}

export function readRequired(place: EnrollFileSystem, path: string): Result<string, EnrollFailure> {
  try {
    const text = place.read(path);
    return text === null ? err(configFailure(`${path} does not exist`, 'check the path')) : ok(text);
  } catch (error) {
    return err(configFailure(`${path} cannot be read: ${reasonOf(error)}`, 'make it readable'));
  }
}

/** Loads a client certificate and key, and verifies that they match. */
export function loadIdentity(
  place: EnrollFileSystem,
  { clientCert, clientKey }: ClientFiles,
  pin: string,
): Result<PinnedIdentity, EnrollFailure> {
  const [certPem, keyPem] = [readRequired(place, clientCert), readRequired(place, clientKey)];
  if (!certPem.ok) return certPem;
  if (!keyPem.ok) return keyPem;
  if (!isMatchingPair(certPem.value, keyPem.value)) {
    const certBundle = bundleProblem(certPem.value, 'certificate');
    const bundle = certBundle ?? bundleProblem(keyPem.value, 'key');
    if (bundle !== null)
      return err(
        configFailure(`${certBundle === null ? clientKey : clientCert} ${bundle.what}`, bundle.remedy),
      );
    const what = `${clientCert} and ${clientKey} are not a matching certificate and key`;
    return err(configFailure(what, 'restore both files, or enroll again under another name'));
  }
  return ok({ clientCertPem: certPem.value, clientKeyPem: keyPem.value, serverFingerprint: pin });
}

function isMatchingPair(certPem: string, keyPem: string): boolean {
  try {
    return new X509Certificate(certPem).checkPrivateKey(createPrivateKey(keyPem));
  } catch {
    return false;
  }
}
