import { useInstallation } from '../../api/installation.ts';
import { CommandLine } from '../../components/CommandLine.tsx';
import { ButtonLink } from '../../ui/Button.tsx';
import { DocLink } from '../../ui/DocLink.tsx';
import { usePaths } from '../../url/paths.ts';

export function NoClusters() {
  const paths = usePaths();
  const { canAddCluster, command } = useInstallation();
  return (
    <main className="mx-auto flex w-full max-w-[44rem] flex-col gap-4 px-5 py-16">
      <h1 className="text-verdict font-medium">No clusters yet</h1>
      <p className="text-lg text-soft">
        Rollcall connects to a cluster with a trust token.{' '}
        <DocLink page="enrollment">How to add a cluster</DocLink>
      </p>
      {canAddCluster ? (
        <ButtonLink look="primary" to={paths.enrol} className="self-start">
          Add a cluster
        </ButtonLink>
      ) : (
        <CommandLine description="Run on the Rollcall host" command={`${command} enroll TOKEN`} />
      )}
    </main>
  );
}
