import type { ComponentProps } from 'react';

// The transparent border becomes visible in forced-colors mode, which removes the background.
const SOLID =
  'h-8 rounded-sm border border-transparent px-3 font-semibold text-surface enabled:hover:opacity-90 disabled:border-line disabled:bg-hover disabled:text-faint';

/**
 * `primary` submits a dialog, and `destructive` replaces it when something is lost. `plain` is for forms, `tool` for panel
 * headers, `small` for table rows and `link` for running text.
 */
const LOOKS = {
  primary: `${SOLID} bg-accent`,
  destructive: `${SOLID} bg-offline`,
  plain: 'h-8 rounded-sm border border-control px-3 hover:bg-hover disabled:text-faint',
  tool: 'flex h-7 items-center gap-1.5 rounded-sm border border-line px-2 text-sm text-soft hover:bg-hover hover:text-ink disabled:text-faint aria-pressed:border-accent aria-pressed:bg-accent-tint aria-pressed:text-ink',
  small:
    'flex h-6 items-center rounded-sm border border-line px-1.5 text-sm text-soft hover:border-edge hover:bg-hover hover:text-ink',
  link: 'text-accent hover:underline',
} as const;

type ButtonProps = ComponentProps<'button'> & { look?: keyof typeof LOOKS };

export const Button = ({ look = 'plain', className = '', ...rest }: ButtonProps) => (
  <button type="button" {...rest} className={`${LOOKS[look]} ${className}`} />
);
