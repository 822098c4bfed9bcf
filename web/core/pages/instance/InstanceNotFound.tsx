import { Link, useSearchParams } from 'react-router';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { ClusterSnapshot } from '~wire/snapshot.ts';
import { PollStatusNote } from '#web/core/components/PollStatusNote.tsx';
import { useAt, withAt } from '#web/core/url/at.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { Prose } from '#web/ui/Prose.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type InstanceNotFoundProps = { instance: InstanceRef; snapshot: ClusterSnapshot; nowMs: number };

export function InstanceNotFound({
  instance: { project, name },
  snapshot: { cluster, rings: slowPolls },
  nowMs,
}: InstanceNotFoundProps) {
  const paths = usePaths();
  const [params] = useSearchParams();
  const live = useAt() === 'live';
  return (
    <Prose title={live ? 'Instance not found' : 'Instance not found at that time'}>
      <p>
        Rollcall has no record of <UntrustedText text={name} className="font-medium text-ink" /> in project{' '}
        <UntrustedText text={project} /> of <UntrustedText text={cluster.name} />.
      </p>
      <PollStatusNote
        topic="instances"
        part={slowPolls.instances}
        cluster={cluster}
        nowMs={nowMs}
        className=""
      />
      <p className="flex flex-wrap gap-x-5">
        <Link to={paths.instances(cluster.key, name)}>Search all projects</Link>
        <Link to={paths.instances(cluster.key)}>All instances</Link>
        {!live && <Link to={{ search: withAt(params, 'live').toString() }}>Return to live</Link>}
      </p>
    </Prose>
  );
}
