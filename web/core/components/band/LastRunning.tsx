import { counted } from '~domain/summary/phrases.ts';
import type { Standing } from '~wire/briefing.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';

type LastRunningProps = { cluster: string; standing: Standing | undefined };

/** Counts the instances of a cluster that is unreachable. They may still be running behind a failed network. */
export function LastRunning({ cluster, standing }: LastRunningProps) {
  const paths = usePaths();
  if (standing?.outage !== 'unreachable' || !standing.instances) return null;
  const { instances } = standing;
  return (
    <p className="leading-6">
      It last had{' '}
      <TextLink to={paths.instances(cluster)} look="name" className="font-semibold">
        {counted(instances, 'running instance')}
      </TextLink>
      , whose state is now unknown.
    </p>
  );
}
