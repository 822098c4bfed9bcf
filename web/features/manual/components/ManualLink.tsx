import { type ComponentProps, use } from 'react';
import { KeptAtContext } from '#web/lib/time/kept-at.ts';
import { timeParam, urlOf } from '#web/lib/url.ts';
import { TextLink } from '#web/ui/TextLink.tsx';

/** Keeps the selected time, unless the link leads to another site. */
export function ManualLink({ to, ...props }: ComponentProps<typeof TextLink> & { to: string }) {
  const at = timeParam(use(KeptAtContext));
  return <TextLink to={URL.canParse(to) ? to : urlOf(to, { at })} {...props} />;
}
