import { formatSpan } from '~domain/summary/incident-span.ts';
import type { IncidentResponse } from '~wire/incident.ts';
import type { SummaryEntry } from '~wire/review.ts';
import { useZone } from '#web/core/url/display.tsx';
import { formatInstant } from '#web/lib/time/instant.ts';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type EvidenceProps = { incident: IncidentResponse; summary: readonly SummaryEntry[]; nowMs: number };

/** The records behind the rest of the page. */
export function Evidence({ incident, summary, nowMs }: EvidenceProps) {
  const { omittedProblems = 0 } = incident;
  const zone = useZone();
  const time = (atMs: number): string => formatInstant(atMs, zone, nowMs);
  const problems = incident.problems.map((problem) => {
    const { text, pastText = text, severity, flaps, silenced } = problem;
    const facts = [
      formatSpan(problem, nowMs),
      severity,
      flaps && (flaps > 1 ? 'recurred several times' : 'with a short recovery'),
      silenced && 'silenced',
    ];
    return `${time(problem.startedAtMs)}: ${problem.endedAtMs === null ? text : pastText} (${facts.filter(Boolean).join(', ')})`;
  });
  const lists = {
    'Recorded problems':
      omittedProblems === 0 ? problems : [...problems, `Not stored: ${omittedProblems} more`],
    'What Rollcall reported at the time': incident.history.map(({ atMs, text }) => `${time(atMs)}: ${text}`),
    Messages: [
      ...new Set(incident.deliveries.map(({ atMs, title, text }) => `${time(atMs)}: ${title}. ${text}`)),
    ],
    'Also during the incident': summary.map(({ text }) => text),
  };
  return (
    <details className="panel rounded-md border border-line bg-surface">
      <summary className="cursor-pointer px-5 py-2 font-semibold marker:text-faint">Evidence</summary>
      <div className="flex flex-col gap-4 border-t border-line px-5 py-3 text-sm wrap-anywhere">
        {Object.entries(lists).map(([title, lines]) => (
          <div key={title} hidden={lines.length === 0}>
            <h2 className="font-semibold">{title}</h2>
            <ul className="text-soft *:mt-1">
              {lines.map((line, index) => (
                <li key={index}>
                  <UntrustedText text={line} full />
                </li>
              ))}
            </ul>
          </div>
        ))}
      </div>
    </details>
  );
}
