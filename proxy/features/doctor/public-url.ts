import { hostNameOf } from '#core/config/addresses.ts';
import type { ConfigResult } from '#core/config/parse-config.ts';
import type { Problem } from '#core/config/problems.ts';
import {
  checkAddress,
  checkCoverage,
  checkScheme,
  isSelfSigned,
  readHostAddresses,
  setupCommandFor,
} from '../setup/service/public-url.ts';
import { type Finding, reporterFor } from './finding.ts';
import { examineSettings } from './settings.ts';

/**
 * Reports each name that the certificate lacks once, with the command that fixes it. `configOption` is the value
 * of `--config`, which that command needs too.
 */
export function examineSettingsAndPublicUrl(
  settings: ConfigResult,
  configOption: string | undefined,
): Finding[] {
  const config = settings.ok ? settings.config : settings.partial;
  const setup = setupCommandFor(config, configOption);
  const reporter = reporterFor(config.publicUrl ?? 'listen');
  const coverage = checkCoverage(config, setup);
  const publicNames = hostNameOf(URL.parse(config.publicUrl ?? '')?.hostname ?? '');
  const isDuplicate = ({ uncoveredHost }: Problem): boolean =>
    coverage !== null && publicNames.some((name) => name === uncoveredHost);
  const withCommand = (warning: Problem): Problem =>
    warning.uncoveredHost !== undefined && isSelfSigned(config)
      ? { ...warning, remedy: `${warning.remedy}; to reissue it, run: ${setup}` }
      : warning;
  const warnings = settings.warnings.filter((warning) => !isDuplicate(warning)).map(withCommand);
  return [
    ...examineSettings({ ...settings, warnings }),
    ...[checkAddress(config, readHostAddresses(), setup), coverage, checkScheme(config)]
      .filter((concern) => concern !== null)
      .map(({ level, what, remedy }) => reporter[level]('public-url', what, remedy)),
  ];
}
