import { useQuery } from '@tanstack/react-query';
import { useState } from 'react';
import { formatBounds } from '~domain/summary/incident-span.ts';
import { subjectKey, subjectLabel } from '~domain/summary/lead-up.ts';
import { capitalize } from '~domain/text/clause.ts';
import type { ProblemSubject } from '~wire/incident.ts';
import { StackedTable } from '#web/core/components/StackedTable.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { formatCount } from '#web/lib/text/units.ts';
import { rangeParams } from '#web/lib/url.ts';
import { Button } from '#web/ui/Button.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { type TotalsScope, repeatedSubjectsQuery } from '../api/incident-totals.ts';

const TITLE = 'Most incidents';
const FIRST_ROWS = 5;

/** `names` are those of the clusters, by key. Without them, the table has no column for the cluster. */
type RepeatedSubjectsPanelProps = { scope: TotalsScope; names?: ReadonlyMap<string, string> };

/** The list of incidents can search only for members and instances. */
const isSearchable = ({ kind }: ProblemSubject): boolean => kind === 'member' || kind === 'instance';

/** Renders nothing unless a subject had several incidents. A failure is shown, because it would otherwise read as none. */
export function RepeatedSubjectsPanel({ scope, names }: RepeatedSubjectsPanelProps) {
  const paths = usePaths();
  const [showsAll, setShowsAll] = useState(false);
  const { data, error } = useQuery(repeatedSubjectsQuery(scope));
  if (error !== null)
    return (
      <Panel title={TITLE}>
        <p className="px-5 py-3 text-soft">The incidents could not be loaded. Retrying automatically.</p>
      </Panel>
    );
  if (data === undefined || data.items.length === 0) return null;
  const range = rangeParams({ fromMs: data.fromMs, toMs: scope.isRolling ? null : data.toMs });
  const columns = [
    { head: 'Subject' },
    ...(names ? [{ head: 'Cluster' }] : []),
    { head: 'Incidents', width: 'w-28' },
    { head: 'Time with a problem', width: 'w-1/4' },
  ];
  const rows = data.items
    .slice(0, showsAll ? undefined : FIRST_ROWS)
    .map(({ cluster, subject, incidents, length }) => {
      const label = subjectLabel(subject);
      return {
        key: `${cluster} ${subjectKey(subject)}`,
        cells: [
          <UntrustedText key="subject" text={isSearchable(subject) ? label : capitalize(label)} />,
          ...(names ? [<UntrustedText key="cluster" text={names.get(cluster) ?? cluster} />] : []),
          isSearchable(subject) ? (
            <TextLink
              key="count"
              to={paths.incidents({ q: label, cluster, ...range })}
              title={`All incidents that affected ${label}`}
            >
              {formatCount(incidents)}
            </TextLink>
          ) : (
            formatCount(incidents)
          ),
          keepUnits(formatBounds(length)),
        ],
      };
    });
  const more = data.items.length - rows.length;
  return (
    <Panel title={TITLE}>
      <StackedTable isDense label={TITLE} columns={columns} rows={rows} />
      {more > 0 && (
        <div className="border-t border-line px-5 py-2">
          <Button look="link" onClick={() => setShowsAll(true)} className="underline underline-offset-3">
            Show {formatCount(more)} more
          </Button>
        </div>
      )}
    </Panel>
  );
}
