import type { Config } from '../../core/config/config.ts';
import { describeUncovered } from '../../core/config/options/tls.ts';
import {
  checkAddress,
  checkCoverage,
  isSelfSigned,
  readHostAddresses,
  setupCommandFor,
} from '../setup/service/public-url.ts';
import { type Finding, reporterFor } from './finding.ts';

/**
 * Adds to the findings about the settings. Those about a name that the certificate lacks get the command that fixes
 * them. `configOption` is the value of `--config`, which that command needs too.
 */
export function withPublicUrl(
  ofSettings: readonly Finding[],
  config: Config,
  configOption: string | undefined,
): Finding[] {
  const setup = setupCommandFor(config, configOption);
  const reporter = reporterFor(config.publicUrl ?? 'listen');
  const coverage = checkCoverage(config, setup);
  const duplicate = coverage && describeUncovered(URL.parse(config.publicUrl ?? '')?.hostname ?? '');
  const fixedBySetup = isSelfSigned(config) ? config.hosts.map(describeUncovered) : [];
  const withCommand = (finding: Finding): Finding =>
    fixedBySetup.includes(finding.what)
      ? { ...finding, remedy: `remove the name, or create a certificate that covers it: ${setup}` }
      : finding;
  return [
    ...ofSettings.filter(({ what }) => what !== duplicate).map(withCommand),
    ...[checkAddress(config, readHostAddresses(), setup), coverage]
      .filter((concern) => concern !== null)
      .map(({ level, what, remedy }) => reporter[level]('public-url', what, remedy)),
  ];
}
