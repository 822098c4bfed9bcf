import type { Config } from '../../core/config/config.ts';
import {
  checkAddress,
  checkCoverage,
  readHostAddresses,
  setupCommandFor,
} from '../setup/service/public-url.ts';
import { type Finding, reporterFor } from './finding.ts';

/** `configOption` is the value of `--config`, which a suggested command needs too. */
export function examinePublicUrl(config: Config, configOption: string | undefined): Finding[] {
  const setup = setupCommandFor(config, configOption);
  const reporter = reporterFor(config.publicUrl ?? 'listen');
  // The check of the settings already compares the certificate with every host name.
  const isName = config.hosts.includes(URL.parse(config.publicUrl ?? '')?.hostname ?? '');
  return [checkAddress(config, readHostAddresses(), setup), isName ? null : checkCoverage(config, setup)]
    .filter((concern) => concern !== null)
    .map(({ level, what, remedy }) => reporter[level]('public-url', what, remedy));
}
