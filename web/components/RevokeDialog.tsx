import { type UseMutationOptions, useMutation } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { Button } from '../ui/Button.tsx';
import { Failure } from '../ui/Failure.tsx';
import { UntrustedText } from '../ui/UntrustedText.tsx';
import { Modal } from '../ui/Modal.tsx';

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
    <Modal label={`Revoke ${of.name}`} onClose={onClose}>
      <div className="flex flex-col gap-4 px-5 py-4">
        <p className="text-lg font-semibold">
          Revoke <UntrustedText text={of.name} />?
        </p>
        <p className="text-soft">{children}</p>
        <Failure of={revoking.error} />
        <p className="flex justify-end gap-2">
          <Button onClick={onClose}>Cancel</Button>
          <Button
            disabled={revoking.isPending}
            onClick={() => revoking.mutate(of, { onSuccess: onClose })}
            look="destructive"
          >
            Revoke
          </Button>
        </p>
      </div>
    </Modal>
  );
}
