import { Fragment } from 'react';
import { Link } from 'react-router';
import { instanceLabel } from '~domain/instance.ts';
import { CommandLine } from '../../components/CommandLine.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { formatCount } from '../../lib/units.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';
import type { NextStep } from './next-steps.ts';

const MAX_DEPENDENTS = 8;

/** Shows what to check for one problem, with the affected instances and the commands to run. */
export function NextStepItem({ cluster, step }: { cluster: string; step: NextStep }) {
  const paths = usePaths();
  const { text, members, subjects, dependents, commands } = step;
  const listed = dependents?.names.slice(0, MAX_DEPENDENTS) ?? [];
  const more = (dependents?.count ?? 0) - listed.length;
  return (
    <div className="grid gap-x-8 gap-y-2 py-3 xl:grid-cols-2">
      <div className="min-w-0">
        <p>
          <Sentence text={text} members={members} subjects={subjects} />
        </p>
        {listed.length > 0 && (
          <p className="text-soft">
            Used by{' '}
            {listed.map(({ project, name }, index) => (
              <Fragment key={`${project}/${name}`}>
                {index > 0 && ', '}
                <Link to={paths.instance(cluster, project, name)} className="underline underline-offset-3">
                  <UntrustedText text={instanceLabel({ project, name }, listed)} />
                </Link>
              </Fragment>
            ))}
            {more > 0 && ` and ${formatCount(more)} more`}.
          </p>
        )}
      </div>
      <div className="grid min-w-0 gap-x-8 gap-y-2 md:grid-cols-2">
        {commands.map((each) => (
          <CommandLine key={each.description} {...each} />
        ))}
      </div>
    </div>
  );
}
