/** A list of labeled values. Unknown values appear as a dash, never as zero. */

import type { ReactNode } from 'react';
import { LongText } from '#web/ui/LongText.tsx';

export function FactList({ isNarrow = false, children }: { isNarrow?: boolean; children: ReactNode }) {
  return (
    <dl
      className={`grid gap-x-4 gap-y-1.5 px-5 py-3 ${isNarrow ? 'grid-cols-[5rem_minmax(0,1fr)]' : 'grid-cols-[7rem_minmax(0,1fr)] sm:grid-cols-[8.5rem_minmax(0,1fr)]'}`}
    >
      {children}
    </dl>
  );
}

export function Fact({ label, children }: { label: string; children: ReactNode }) {
  return (
    <>
      <dt className="text-faint">{label}</dt>
      <dd>{children ?? <Unknown />}</dd>
    </>
  );
}

/** A labeled value that contains untrusted text from the cluster. */
export function TextFact({ label, text }: { label: string; text: string | null }) {
  return (
    <Fact label={label}>
      {text === null || text === '' ? <Unknown /> : <LongText text={text} label={label} />}
    </Fact>
  );
}

export const Unknown = () => <span className="text-faint">–</span>;
