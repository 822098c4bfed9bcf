import type { ReactNode } from 'react';
import { Link } from 'react-router';
import { useKeepAt } from '../lib/time/useKeepAt.ts';

/** Links to the manual that Rollcall serves. `page` is a file in docs/ without `.md`, with an optional `#anchor`. */
export const DocLink = ({ page, children }: { page: string; children: ReactNode }) => (
  <Link to={useKeepAt()(`/docs/${page}`)} className="text-accent underline underline-offset-3">
    {children}
  </Link>
);
