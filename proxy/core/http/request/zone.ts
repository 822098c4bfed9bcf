import { err, ok } from '#core/util/result.ts';
import { resolveTimeZone } from '#core/util/time-zone.ts';
import { apiError } from '../plugins/errors.ts';
import { type ApiResult, quoted } from './query.ts';

export function parseZoneParam(name: string): ApiResult<string> {
  const zone = resolveTimeZone(name);
  if (zone !== null) return ok(zone);
  const remedy = 'Use an IANA name such as Europe/Berlin, or UTC.';
  return err(apiError('bad-zone', `There is no time zone ${quoted(name)}.`, remedy));
}
