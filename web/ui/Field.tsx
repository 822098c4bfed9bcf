/** Form controls. They are native elements, so phones show their own pickers. */

import { type ComponentProps, type ReactNode, useId } from 'react';
import { Icon } from './Icon.tsx';

const CONTROL =
  'max-w-full min-w-0 rounded-sm border border-control bg-surface px-2 placeholder:text-faint aria-invalid:border-offline';

/** A compact control has the height of the buttons in a toolbar. */
type Size = { compact?: boolean };
const heightOf = (compact: boolean): string => (compact ? 'h-7 text-sm' : 'h-8');

export const Input = ({ compact = false, className = '', ...rest }: ComponentProps<'input'> & Size) => (
  <input autoComplete="off" {...rest} className={`${CONTROL} ${heightOf(compact)} ${className}`} />
);

/** A compact select sits in a toolbar, so it looks like the buttons next to it. */
export const Select = ({ compact = false, className = '', ...rest }: ComponentProps<'select'> & Size) =>
  compact ? (
    <span className={`relative inline-flex max-w-full min-w-0 items-center text-soft ${className}`}>
      <select
        {...rest}
        className="h-7 w-full min-w-0 appearance-none truncate rounded-sm border border-line bg-surface pr-6 pl-2 text-sm hover:bg-hover hover:text-ink disabled:text-faint"
      />
      <Icon name="chevron" className="pointer-events-none absolute right-1.5 size-3.5" />
    </span>
  ) : (
    <select {...rest} className={`${CONTROL} h-8 ${className}`} />
  );

export const Textarea = ({ className = '', ...rest }: ComponentProps<'textarea'>) => (
  <textarea {...rest} className={`${CONTROL} py-1.5 ${className}`} />
);

type CheckboxProps = Omit<ComponentProps<'input'>, 'type'> & { type?: 'checkbox' | 'radio' };

/** A checkbox or radio button with `children` as its label. Without children, it needs an `aria-label`. */
export const Checkbox = ({ type = 'checkbox', className = '', children, ...rest }: CheckboxProps) => (
  <label className={`flex min-h-6 min-w-6 items-center gap-2 has-disabled:text-faint ${className}`}>
    <input type={type} {...rest} className="size-4 shrink-0 accent-accent" />
    {children}
  </label>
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
