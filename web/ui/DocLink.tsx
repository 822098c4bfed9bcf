import { type ReactNode, use } from 'react';
import { KeptAtContext } from '../lib/time/kept-at.ts';
import { urlOf, timeParam } from '../lib/url.ts';
import { TextLink } from './TextLink.tsx';

/** Links to the manual that Rollcall serves. `page` is a file in docs/ without `.md`, with an optional `#anchor`. */
export const DocLink = ({ page, children }: { page: string; children: ReactNode }) => (
  <TextLink to={urlOf(`/docs/${page}`, { at: timeParam(use(KeptAtContext)) })} look="inline">
    {children}
  </TextLink>
);
