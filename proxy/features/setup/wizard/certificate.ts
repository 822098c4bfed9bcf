/** Plans the certificate that Rollcall presents to browsers. */

import { X509Certificate } from 'node:crypto';
import { resolve } from 'node:path';
import { z } from 'zod';
import { contentOf } from '#core/config/edit-file.ts';
import { read } from '#core/config/environment.ts';
import { systemFiles } from '#core/config/files.ts';
import { SELF_SIGNED, validityProblem } from '#core/config/options/tls.ts';
import { DAY_MS } from '#core/domain/time.ts';
import { covers } from '../service/public-url.ts';
import type { Change } from './changes.ts';
import {
  type Setup,
  besideConfig,
  configText,
  problemAfter,
  readConfig,
  writePrivateFile,
} from './context.ts';
import { usageError } from './error.ts';

const RENEW_BEFORE_MS = 30 * DAY_MS;
/** Browsers on macOS and iOS reject more than 825 days. */
const VALID_YEARS = 2;

const SelfSignedTls = z.object({
  tls: z.object({ cert: z.literal(SELF_SIGNED.cert), key: z.literal(SELF_SIGNED.key) }),
});

/** Whether the environment selects a certificate other than the one at the absolute `path`. */
const isOverridden = ({ env, configCwd }: Setup, path: string): boolean =>
  resolve(configCwd, read(env, 'ROLLCALL_TLS_CERT') ?? path) !== path;

/** Reads the file's text, because the parsed configuration has no `tls` if the certificate is unusable. */
export const usesSelfSigned = (setup: Setup): boolean =>
  SelfSignedTls.safeParse(contentOf(configText(setup))).success &&
  !isOverridden(setup, besideConfig(setup, SELF_SIGNED.cert));

/** The given files stay where they are, so that Rollcall picks up their renewals. */
export function givenCertificate(setup: Setup): { cert: string; key: string } | null {
  const { 'tls-cert': cert, 'tls-key': key } = setup.given.values;
  if (cert === undefined && key === undefined) return null;
  if (cert === undefined || key === undefined)
    throw usageError('--tls-cert and --tls-key belong together', 'pass both');
  const paths = { cert: resolve(setup.cwd, cert), key: resolve(setup.cwd, key) };
  if (isOverridden(setup, paths.cert))
    setup.dialog.warn('--tls-cert: ROLLCALL_TLS_CERT overrides the configuration file; change or unset it');
  const problem = problemAfter(setup, [{ set: ['tls'], value: paths }], 'tls');
  if (problem !== undefined)
    throw usageError(`--${problem.key.replace('.', '-')}: ${problem.what}`, problem.remedy);
  const { tls } = readConfig(setup, [{ set: ['tls'], value: paths }]);
  const invalid = tls && validityProblem(tls.pair.certificate, paths.cert, Date.now());
  if (invalid !== null) throw usageError(`--tls-cert: ${invalid.what}`, invalid.remedy);
  return paths;
}

/** Keeps an earlier certificate that covers the `required` names, because users have accepted its fingerprint. */
export function planSelfSigned(
  setup: Setup,
  required: readonly string[],
  optional: readonly string[],
): Change[] {
  if (isUsable(setup, required)) return [];
  const names = [...new Set([...required, ...optional])];
  const consequence = usesSelfSigned(setup) ? ' (programs and kiosks will need the new one)' : '';
  return [
    {
      target: 'host',
      description: `Create a self-signed certificate for ${names.join(', ')}${consequence}`,
      isRequired: true,
      async apply() {
        const { P256, selfSigned } = await import('#core/util/self-signed.ts');
        const { certPem, keyPem } = await selfSigned({
          commonName: 'Rollcall',
          usage: 'server',
          algorithm: P256,
          fromMs: Date.now(),
          years: VALID_YEARS,
          hosts: names,
        });
        writePrivateFile(setup, SELF_SIGNED.key, keyPem);
        writePrivateFile(setup, SELF_SIGNED.cert, certPem);
        return 'Created a self-signed certificate.';
      },
    },
  ];
}

function isUsable(setup: Setup, names: readonly string[]): boolean {
  if (problemAfter(setup, [{ set: ['tls'], value: SELF_SIGNED }], 'tls') !== undefined) return false;
  const certificate = new X509Certificate(systemFiles.read(besideConfig(setup, SELF_SIGNED.cert)));
  return (
    certificate.validFromDate.getTime() <= Date.now() &&
    certificate.validToDate.getTime() - Date.now() > RENEW_BEFORE_MS &&
    names.every((name) => covers(certificate, name))
  );
}
