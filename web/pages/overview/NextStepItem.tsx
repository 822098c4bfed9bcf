import { Fragment } from 'react';
import { Link } from 'react-router';
import { instanceLabel } from '~domain/instances/instance.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { LastKnownInstances } from '../../components/LastKnownInstances.tsx';
import { CommandLine } from '../../components/CommandLine.tsx';
import { Sentence } from '../../components/Sentence.tsx';
import { formatCount } from '../../lib/units.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { usePaths } from '../../url/paths.ts';
import type { NextStep } from './next-steps.ts';

const MAX_DEPENDENTS = 8;

type NextStepItemProps = {
  step: NextStep;
  number: number;
  snapshot: ClusterSnapshot;
  nowMs: number;
  expanded: boolean;
};

/** Shows what to do about one problem, with the evidence, the affected instances and the commands to run. */
export function NextStepItem({ step, number, snapshot, nowMs, expanded }: NextStepItemProps) {
  const { text, members, subjects, detail, recovery, serverError, down = [], dependents, commands } = step;
  const detailsClassName = expanded ? '' : number === 1 ? 'max-md:hidden' : 'hidden';
  return (
    <li className="grid grid-cols-[1.25rem_minmax(0,1fr)] gap-x-2">
      <span className="h-5 rounded-full bg-hover text-center text-xs leading-5 font-semibold text-soft">
        {number}
      </span>
      <p className="font-medium">
        <Sentence text={text} members={members} subjects={subjects} />
      </p>
      <div className={`col-start-2 text-sm text-soft ${detailsClassName}`}>
        {recovery !== undefined && (
          <p>
            {recovery.text}{' '}
            <a
              href={recovery.url}
              target="_blank"
              rel="noreferrer"
              className="text-accent underline underline-offset-3"
            >
              {recovery.label}
            </a>
            .
          </p>
        )}
        <div hidden={recovery !== undefined && !expanded}>
          {detail !== undefined && (
            <p>
              <Sentence text={detail} members={members} unlinked />
            </p>
          )}
          <UntrustedText text={serverError ?? null} prefix="The server reported: " />
          {down.map((member) => (
            <LastKnownInstances key={member.server_name} {...{ member, snapshot, nowMs }} />
          ))}
        </div>
        {dependents !== undefined && <Dependents cluster={snapshot.cluster.key} {...dependents} />}
        {commands.length > 0 && (
          <div className="mt-1.5 flex flex-wrap gap-x-4 gap-y-1.5 text-ink *:max-w-full max-md:*:w-full">
            {commands.map((each) => (
              <CommandLine key={each.description} {...each} />
            ))}
          </div>
        )}
      </div>
    </li>
  );
}

function Dependents({ cluster, count, names }: { cluster: string } & NonNullable<NextStep['dependents']>) {
  const paths = usePaths();
  const listed = names.slice(0, MAX_DEPENDENTS);
  if (listed.length === 0) return null;
  return (
    <p>
      Used by{' '}
      {listed.map(({ project, name }, index) => (
        <Fragment key={`${project}/${name}`}>
          {index > 0 && ', '}
          <Link to={paths.instance(cluster, project, name)} className="underline underline-offset-3">
            <UntrustedText text={instanceLabel({ project, name }, listed)} />
          </Link>
        </Fragment>
      ))}
      {count > listed.length && ` and ${formatCount(count - listed.length)} more`}.
    </p>
  );
}
