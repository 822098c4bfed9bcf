/** Form controls. They are native elements, so phones show their own pickers. */
import { type ComponentProps, type ReactNode, useId } from 'react';

const CONTROL =
  'h-8 max-w-full min-w-0 rounded-sm border border-control bg-surface px-2 aria-invalid:border-offline';

export const Input = ({ className = '', ...rest }: ComponentProps<'input'>) => (
  <input autoComplete="off" {...rest} className={`${CONTROL} ${className}`} />
);

export const Select = ({ className = '', ...rest }: ComponentProps<'select'>) => (
  <select {...rest} className={`${CONTROL} ${className}`} />
);

type ControlProps = { id: string; 'aria-describedby': string; 'aria-invalid': boolean };

type FieldProps = {
  label: string;
  hint?: ReactNode;
  /** Replaces the hint and marks the control as invalid. */
  error?: string | null | undefined;
  className?: string;
  children(props: ControlProps): ReactNode;
};

/** Connects a control to its label and to its hint or error. */
export function Field({ label, hint, error = null, className = '', children }: FieldProps) {
  const id = useId();
  const noteId = `${id}-note`;
  return (
    <div className={`flex min-w-0 flex-col gap-1 ${className}`}>
      <label htmlFor={id} className="text-sm font-medium text-soft">
        {label}
      </label>
      {children({ id, 'aria-describedby': noteId, 'aria-invalid': error !== null })}
      <p
        id={noteId}
        role={error === null ? undefined : 'alert'}
        className={`text-sm empty:hidden ${error === null ? 'text-soft' : 'font-semibold text-offline'}`}
      >
        {error ?? hint}
      </p>
    </div>
  );
}
