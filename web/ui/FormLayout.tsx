import type { ReactNode } from 'react';
import { Button } from './Button.tsx';

type FormLayoutProps = {
  wide?: boolean;
  submitLabel: string;
  destructive?: boolean;
  canSubmit: boolean;
  onSubmit?: () => void;
  onCancel(): void;
  notices: ReactNode;
  confirmation?: ReactNode;
  children: ReactNode;
};

/** The form of a dialog. The body scrolls. Notices, the confirmation and the buttons stay visible below it. */
export function FormLayout(props: FormLayoutProps) {
  const { wide = false, destructive = false, submitLabel, canSubmit, onSubmit, onCancel } = props;
  return (
    <form
      noValidate
      data-modal={wide ? 'wide' : 'tall'}
      className="flex min-h-0 flex-col overflow-y-auto"
      onSubmit={(event) => {
        event.preventDefault();
        if (canSubmit) onSubmit?.();
      }}
    >
      <div className="relative flex min-h-16 flex-col gap-4 overflow-y-auto border-b border-line px-5 py-4 empty:hidden">
        {props.children}
      </div>
      <footer className="flex shrink-0 flex-col gap-3 px-5 py-3">
        {props.notices}
        <div className="flex flex-wrap items-end gap-x-6 gap-y-3">
          {props.confirmation}
          <div className="ml-auto flex gap-2">
            <Button onClick={onCancel}>Cancel</Button>
            <Button type="submit" look={destructive ? 'destructive' : 'primary'} disabled={!canSubmit}>
              {submitLabel}
            </Button>
          </div>
        </div>
      </footer>
    </form>
  );
}
