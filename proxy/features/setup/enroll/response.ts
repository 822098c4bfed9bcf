import { idFromName } from '#core/config/values.ts';
import { labelsWithResult } from '#core/lxd/read/permissions.ts';
import type { Enrollment } from '#core/wire/enrollment.ts';
import { adviceFor } from './advice.ts';
import type { Enrolled } from './enroll.ts';

export const sentence = (text: string): string => `${text.slice(0, 1).toUpperCase()}${text.slice(1)}.`;

/** `restart` is the reason why a restart is needed, or null if the change applies immediately. */
export function toEnrollResponse(enrolled: Enrolled, restart: string | null): Enrollment {
  const { name, product, version, endpoints, grant, rights, files } = enrolled;
  const advice = adviceFor(enrolled);
  return {
    name,
    key: idFromName(name),
    product,
    version,
    members: endpoints.length,
    grant,
    mayRead: labelsWithResult('allowed', rights.reads),
    mayNotRead: labelsWithResult('refused', rights.reads),
    mayChange: labelsWithResult('allowed', rights.writes),
    warning: advice.warning === null ? null : sentence(advice.warning),
    better: advice.better === null ? null : advice.better.replaceAll('\n', ' '),
    files: Object.values(files),
    restart: restart === null ? null : sentence(restart),
  };
}
