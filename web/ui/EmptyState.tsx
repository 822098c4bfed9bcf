import type { ReactNode } from 'react';

type EmptyStateProps = {
  title: string;
  /** Explains why there is nothing to show. */
  children?: ReactNode;
  /** The next step: a button, a command or a link. */
  action?: ReactNode;
};

/** Takes the place of content that is empty or that the user may not see. */
export const EmptyState = ({ title, children, action }: EmptyStateProps) => (
  <div className="flex flex-col gap-0.5 px-5 py-4">
    <p className="font-medium">{title}</p>
    {children !== undefined && <p className="max-w-[64ch] text-sm text-pretty text-soft">{children}</p>}
    {action !== undefined && <div className="mt-2 flex flex-wrap items-center gap-x-4 gap-y-2">{action}</div>}
  </div>
);
