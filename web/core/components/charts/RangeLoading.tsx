import type { ReactNode } from 'react';
import { Loading } from '#web/ui/Toast.tsx';

/** Dims the charts of the previous range while another one loads. Removing them would lose the focus and the scroll position. */
export const RangeLoading = ({ isLoading, children }: { isLoading: boolean; children: ReactNode }) => (
  <>
    <div aria-busy={isLoading || undefined} className="min-w-0 aria-busy:opacity-50">
      {children}
    </div>
    {isLoading && <Loading />}
  </>
);
