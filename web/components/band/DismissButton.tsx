import { useMutation } from '@tanstack/react-query';
import { send } from '../../api/actions.ts';
import { Failure } from '../../ui/Failure.tsx';
import { GatedButton } from '../../ui/GatedButton.tsx';
import { memberApiPaths } from '../../url/member-paths.ts';
import { useIsOperator } from '../incidents/useIsOperator.ts';

type DismissButtonProps = { cluster: string; member: string; look: 'primary' | 'small' };

/** Lets an operator declare that a member which was evacuated unseen is down for maintenance. */
export function DismissButton({ cluster, member, look }: DismissButtonProps) {
  const dismissal = useMutation({
    mutationFn: () => send('DELETE', memberApiPaths.problem(cluster, member)),
  });
  return (
    <>
      <GatedButton
        look={look === 'small' ? look : 'secondary'}
        disabledReason={useIsOperator() ? null : 'Only operators can dismiss problems.'}
        disabled={dismissal.isPending || dismissal.isSuccess}
        onClick={() => dismissal.mutate()}
      >
        Dismiss as maintenance
      </GatedButton>
      <Failure of={dismissal.error} className="w-full" />
    </>
  );
}
