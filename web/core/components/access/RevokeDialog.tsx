import { type UseMutationOptions, useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { FormDialog } from '#web/ui/FormDialog.tsx';

type RevokeDialogProps<T> = {
  of: { id: string; name: string };
  revoke: UseMutationOptions<T, Error, { id: string }>;
  onClose(): void;
  /** Text that explains the consequences of the revocation. */
  children: ReactNode;
};

/** Confirms a revocation, which cannot be undone. */
export function RevokeDialog<T>({ of, revoke, onClose, children }: RevokeDialogProps<T>) {
  const revoking = useMutation(revoke);
  return (
    <FormDialog
      title={`Revoke ${of.name}`}
      submitLabel="Revoke"
      isDestructive
      request={revoking}
      onSubmit={() => revoking.mutate(of, { onSuccess: onClose })}
      onClose={onClose}
    >
      <p>{children}</p>
    </FormDialog>
  );
}
