/** Builds the API response for an enrollment. */
import { idFromName } from '../../config/values.ts';
import type { Enrolment } from '../../wire/enrolment.ts';
import type { Enrolled } from './enroll.ts';
import { thoseWith } from '../../lxd/read/rights.ts';
import { adviceFor } from './words.ts';

export const sentence = (words: string): string => `${words.slice(0, 1).toUpperCase()}${words.slice(1)}.`;

/** `restart` is the reason why a restart is needed, or null if the change applies immediately. */
export function answerOf(enrolled: Enrolled, restart: string | null): Enrolment {
  const { name, product, version, endpoints, grant, rights, files } = enrolled;
  const advice = adviceFor(enrolled);
  return {
    name,
    key: idFromName(name),
    product,
    version,
    members: endpoints.length,
    grant,
    mayRead: thoseWith('allowed', rights.reads),
    mayNotRead: thoseWith('refused', rights.reads),
    mayChange: thoseWith('allowed', rights.writes),
    warning: advice.warning === null ? null : sentence(advice.warning),
    better: advice.better === null ? null : advice.better.replaceAll('\n', ' '),
    files: Object.values(files),
    restart: restart === null ? null : sentence(restart),
  };
}
