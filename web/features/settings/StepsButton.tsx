import { useState } from 'react';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import type { CommandStep } from '#web/lib/access/read-only-certificate.ts';
import { Button } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { Modal } from '#web/ui/Modal.tsx';

/** `page` is the part of the manual that explains the steps. */
type StepsButtonProps = { label: string; steps: readonly CommandStep[]; page: string };

/** Opens a dialog with the commands for a change that is made in a terminal. */
export function StepsButton({ label, steps, page }: StepsButtonProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button aria-haspopup="dialog" onClick={() => setOpen(true)} className="text-sm">
        {label}
      </Button>
      {isOpen && (
        <Modal label={label} onClose={() => setOpen(false)}>
          <div className="flex flex-col gap-4 overflow-y-auto px-5 py-4">
            {steps.map((step) => (
              <CommandLine key={step.description} {...step} />
            ))}
            <p className="text-sm">
              <DocLink page={page}>Read more in the manual</DocLink>
            </p>
          </div>
        </Modal>
      )}
    </>
  );
}
