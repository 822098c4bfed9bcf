import { FormDialog } from '../../../ui/FormDialog.tsx';
import { UntrustedText } from '../../../ui/UntrustedText.tsx';
import { GateList } from '../GateList.tsx';
import type { Confirmation } from './confirmation.ts';

type CommandDialogProps = {
  confirmation: Confirmation;
  request: { isPending: boolean; error: Error | null };
  onSubmit(): void;
  onClose(): void;
};

export function CommandDialog({ confirmation, ...form }: CommandDialogProps) {
  const { command, title, submitLabel, effects, gates } = confirmation;
  return (
    <FormDialog title={title} submitLabel={submitLabel} isDestructive={command.command !== 'skip'} {...form}>
      {gates.length > 0 && <GateList gates={gates} />}
      {effects.map((effect) => (
        <p key={effect}>
          <UntrustedText text={effect} full />
        </p>
      ))}
    </FormDialog>
  );
}
