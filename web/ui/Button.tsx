import type { ComponentProps } from 'react';

// The transparent border becomes visible in forced-colors mode, which removes the background.
const SOLID =
  'h-8 rounded-sm border border-transparent px-3 font-semibold text-surface enabled:hover:opacity-90 disabled:border-line disabled:bg-hover disabled:text-faint';

const LOOKS = {
  /** For the submit button of a dialog. */
  primary: `${SOLID} bg-accent`,
  /** For the submit button of a dialog whose action causes a loss, such as a deletion. */
  destructive: `${SOLID} bg-offline`,
  /** For buttons in forms. */
  plain: 'h-8 rounded-sm border border-control px-3 hover:bg-hover disabled:text-faint',
  /** For buttons in panel headers. */
  tool: 'flex h-7 items-center gap-1.5 rounded-sm border border-line px-2 text-sm text-soft hover:bg-hover hover:text-ink disabled:text-faint aria-pressed:border-accent aria-pressed:bg-accent-tint aria-pressed:text-ink',
  /** For buttons in table rows. */
  small:
    'flex h-6 items-center rounded-sm border border-line px-1.5 text-sm text-soft hover:border-edge hover:bg-hover hover:text-ink',
  /** For buttons inside a sentence. */
  link: 'text-accent hover:underline',
} as const;

type ButtonProps = ComponentProps<'button'> & { look?: keyof typeof LOOKS };

export const Button = ({ look = 'plain', className = '', ...rest }: ButtonProps) => (
  <button type="button" {...rest} className={`${LOOKS[look]} ${className}`} />
);
