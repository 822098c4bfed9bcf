import type { ComponentProps } from 'react';
import { Link } from 'react-router';

const LOOKS = {
  /** For a link that stands alone, such as in a panel's header. */
  standalone: 'text-accent underline-offset-3 hover:underline',
  /** For a link inside a sentence, where color alone would not mark it. */
  inline: 'text-accent underline underline-offset-3',
  /** For a name in a list or a table, which is full of links. */
  name: 'hover:text-accent hover:underline',
  /** For a name inside a status sentence. It keeps the color of the text. */
  subtle: 'underline decoration-control decoration-1 underline-offset-[0.18em] hover:decoration-current',
  /** For a banner, whose background does not suit the accent color. */
  banner: 'underline decoration-current/50 underline-offset-3 hover:decoration-current',
} as const;

export type LinkLook = { look?: keyof typeof LOOKS };

/** A link to a page of the app. */
export const TextLink = ({
  look = 'standalone',
  className = '',
  ...rest
}: ComponentProps<typeof Link> & LinkLook) => <Link {...rest} className={`${LOOKS[look]} ${className}`} />;

/** A link to a file or another site, or one that loads the app again. */
export const TextAnchor = ({ className = '', children, ...rest }: ComponentProps<'a'>) => (
  <a {...rest} className={`${LOOKS.inline} ${className}`}>
    {children}
  </a>
);
