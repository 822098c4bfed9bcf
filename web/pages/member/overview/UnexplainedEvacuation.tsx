import { useMutation } from '@tanstack/react-query';
import * as z from 'zod/mini';
import { send } from '../../../api/actions.ts';
import { useViewer } from '../../../api/live-context.tsx';
import { Button } from '../../../ui/Button.tsx';
import { Failure } from '../../../ui/Failure.tsx';
import { memberApiPaths } from '../../../url/member-paths.ts';

/** Lets an operator declare that a member which was evacuated unseen is down for maintenance. */
export function UnexplainedEvacuation({ cluster, member }: { cluster: string; member: string }) {
  const isOperator = useViewer()?.role !== 'viewer';
  const dismissal = useMutation({
    mutationFn: () => send(z.unknown(), 'DELETE', memberApiPaths.problem(cluster, member)),
  });
  return (
    <div className="flex flex-wrap items-center gap-x-4 gap-y-2 border-b border-line pb-3">
      <p className="min-w-0 flex-[1_1_20rem]">
        If an operator evacuated this member on purpose, dismiss the problem.
        {!isOperator && ' Only operators can do that.'}
      </p>
      <Button
        look="tool"
        disabled={!isOperator || dismissal.isPending || dismissal.isSuccess}
        onClick={() => dismissal.mutate()}
      >
        Dismiss as maintenance
      </Button>
      <Failure of={dismissal.error} className="w-full" />
    </div>
  );
}
