import type { ReactNode } from 'react';
import { Button } from '../../../ui/Button.tsx';
import { Icon } from '../../../ui/Icon.tsx';

type DisclosureProps = { isOpen: boolean; onToggle(): void; children: ReactNode };

/** The summary line of a row that expands. */
export const Disclosure = ({ isOpen, onToggle, children }: DisclosureProps) => (
  <Button
    look="ghost"
    aria-expanded={isOpen}
    onClick={onToggle}
    className="flex-1 items-start gap-2.5 py-2 text-left -outline-offset-2"
  >
    {children}
    <Icon name="chevron" className={`mt-0.5 ml-auto text-faint ${isOpen ? 'rotate-180' : ''}`} />
  </Button>
);
