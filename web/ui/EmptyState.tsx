import type { ReactNode } from 'react';

/** Takes the place of a panel's list. `children` explains why it is empty or how to fill it. */
export const EmptyState = ({ title, children }: { title: string; children?: ReactNode }) => (
  <div className="flex flex-col gap-0.5 px-5 py-4">
    <p className="font-medium">{title}</p>
    {children !== undefined && <p className="max-w-[64ch] text-sm text-pretty text-soft">{children}</p>}
  </div>
);
