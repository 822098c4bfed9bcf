import type { ReactNode } from 'react';
import { Link } from 'react-router';
import type { StatusShapeKind } from '~domain/members/member-status.ts';
import { Icon } from '../../ui/Icon.tsx';
import { TONES } from './StatusShape.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';

type SubjectHeaderProps = {
  label: string;
  shape: StatusShapeKind;
  /** The link to the list that contains the subject. */
  back: { to: string; label: ReactNode };
  /** Links to related pages. */
  links: ReactNode;
  title: ReactNode;
  /** Continues the title, as in "is running". */
  state: string | null;
  actions: ReactNode;
  children: ReactNode;
};

/** The top of the page of an instance: its name, its state and its actions. */
export function SubjectHeader({
  label,
  shape,
  back,
  links,
  title,
  state,
  actions,
  children,
}: SubjectHeaderProps) {
  return (
    <section
      aria-label={label}
      className={`${TONES[shape]} flex flex-col gap-1.5 rounded-md border border-line border-l-4 border-l-(--glow) bg-surface pt-2.5 pr-5 pb-3.5 pl-4 max-sm:pr-3`}
    >
      <div className="flex flex-wrap items-center justify-between gap-x-4 gap-y-1 text-sm text-soft">
        <Link to={back.to} className="flex min-h-6 min-w-0 items-center gap-1 hover:text-accent">
          <Icon name="left" className="size-3.5 shrink-0" />
          <span className="min-w-0">{back.label}</span>
        </Link>
        {links}
      </div>
      <div className="flex flex-wrap items-center justify-between gap-x-4 gap-y-2">
        <div className="flex min-w-0 flex-wrap items-center gap-x-2 text-verdict font-medium tracking-[-0.012em]">
          <h1 className="flex min-w-0 items-center gap-3">{title}</h1>
          <UntrustedText text={state} />
        </div>
        <div className="flex flex-wrap items-center gap-2">{actions}</div>
      </div>
      {children}
    </section>
  );
}
