import type { ComponentProps, MouseEvent } from 'react';

type PopoverProps = ComponentProps<'div'> & {
  /** The `popoverTarget` of the button that opens it. */
  id: string;
  label: string;
  /** The edge that lines up with the button. */
  align?: 'start' | 'end';
};

/** A native popover below its button. */
export const Popover = ({ label, align = 'start', className = '', ...rest }: PopoverProps) => (
  <div
    role="group"
    aria-label={label}
    popover="auto"
    {...rest}
    className={`popover-menu ${align === 'end' ? 'popover-menu-left' : ''} ${className}`}
  />
);

/** The click handler for an entry that closes its popover. */
export const closePopover = ({ currentTarget }: MouseEvent<HTMLElement>): void =>
  currentTarget.closest<HTMLElement>('[popover]')?.hidePopover();
