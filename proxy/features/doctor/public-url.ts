import type { Config } from '../../core/config/config.ts';
import { describeUncovered } from '../../core/config/options/tls.ts';
import {
  checkAddress,
  checkCoverage,
  readHostAddresses,
  setupCommandFor,
} from '../setup/service/public-url.ts';
import { type Finding, reporterFor } from './finding.ts';

/**
 * Adds to the findings about the settings, and replaces the one about the URL's name with one that names the command.
 * `configOption` is the value of `--config`, which that command needs too.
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
  return [
    ...ofSettings.filter(({ what }) => what !== duplicate),
    ...[checkAddress(config, readHostAddresses(), setup), coverage]
      .filter((concern) => concern !== null)
      .map(({ level, what, remedy }) => reporter[level]('public-url', what, remedy)),
  ];
}
