import type { ComponentProps } from 'react';
import { Link } from 'react-router';

const STANDARD = 'inline-flex min-h-8 items-center justify-center gap-1.5 rounded-sm border px-3';
// The transparent border becomes visible in forced-colors mode, which removes the background.
const SOLID = `${STANDARD} border-transparent font-semibold text-surface hover:not-disabled:opacity-90 disabled:border-line disabled:bg-hover disabled:text-faint`;

const LOOKS = {
  /** For the main action of a page or dialog. */
  primary: `${SOLID} bg-accent`,
  /** For a main action that causes a loss, such as a deletion. */
  destructive: `${SOLID} bg-offline`,
  secondary: `${STANDARD} border-control text-ink hover:bg-hover disabled:text-faint`,
  /** For buttons in toolbars and panel headers. */
  tool: 'flex h-7 items-center gap-1.5 rounded-sm border border-line px-2 text-sm text-soft hover:bg-hover hover:text-ink disabled:text-faint aria-pressed:border-accent aria-pressed:bg-accent-tint aria-pressed:text-ink',
  /** For buttons in table rows. */
  small:
    'flex h-6 items-center rounded-sm border border-line px-1.5 text-sm text-soft hover:border-edge hover:bg-hover hover:text-ink',
  /** For icons and labels that need no border, such as column headers. It inherits the text color. */
  ghost: 'flex min-h-6 min-w-6 items-center gap-1 rounded-sm px-1.5 hover:bg-hover hover:text-ink',
  /** For the entries of a `Popover`. */
  menu: 'flex w-full items-center gap-2.5 rounded-sm px-2.5 py-1.5 text-left hover:bg-hover aria-[current]:font-semibold',
  /** For buttons inside a sentence. */
  link: 'text-accent hover:underline',
} as const;

type Look = { look?: keyof typeof LOOKS };

export const Button = ({ look = 'secondary', className = '', ...rest }: ComponentProps<'button'> & Look) => (
  <button type="button" {...rest} className={`${LOOKS[look]} ${className}`} />
);

/** A link to a page of the app that looks like a button. */
export const ButtonLink = ({
  look = 'secondary',
  className = '',
  ...rest
}: ComponentProps<typeof Link> & Look) => <Link {...rest} className={`${LOOKS[look]} ${className}`} />;

/** A link to a file or another site that looks like a button. */
export const ButtonAnchor = ({
  look = 'secondary',
  className = '',
  children,
  ...rest
}: ComponentProps<'a'> & Look) => (
  <a {...rest} className={`${LOOKS[look]} ${className}`}>
    {children}
  </a>
);
