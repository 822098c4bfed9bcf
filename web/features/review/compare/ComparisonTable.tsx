/** The table that all panels of the comparison share, so that their columns line up. */

import type { ReactNode } from 'react';
import { TextLink } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** `subject` is the header of the first column. */
export const ComparisonTable = ({ subject, children }: { subject: string; children: ReactNode }) => (
  <table className="block w-full text-left wrap-anywhere">
    <thead className="sr-only">
      <tr>
        <th scope="col">{subject}</th>
        <th scope="col">Before</th>
        <th scope="col">After</th>
      </tr>
    </thead>
    {children}
  </table>
);

export const ComparisonGroup = ({ title, children }: { title: ReactNode; children: ReactNode }) => (
  <tbody className="block border-t border-line py-1.5 first-of-type:border-t-0">
    <tr className="block px-5 py-1">
      <th scope="rowgroup" colSpan={3} className="block font-semibold">
        {title}
      </th>
    </tr>
    {children}
  </tbody>
);

type RowProps = Record<'label' | 'children', ReactNode>;

const Row = ({ label, children }: RowProps) => (
  <tr className="grid grid-cols-2 gap-x-5 gap-y-0.5 px-5 py-1.5 md:grid-cols-[minmax(12rem,0.7fr)_minmax(0,1fr)_minmax(0,1fr)]">
    <th scope="row" className="min-w-0 font-normal text-soft max-md:col-span-2">
      {label}
    </th>
    {children}
  </tr>
);

export const ComparisonRow = ({ label, before, after }: Record<'label' | 'before' | 'after', ReactNode>) => (
  <Row label={label}>
    <td className="min-w-0">{before}</td>
    <td className="flex min-w-0 gap-2">
      <span aria-hidden="true" className="shrink-0 text-faint">
        →
      </span>
      <div className="min-w-0">{after}</div>
    </td>
  </Row>
);

/** A row whose text already has both values. */
export const ComparisonNote = ({ label, children }: RowProps) => (
  <Row label={label}>
    <td colSpan={2} className="col-span-2 min-w-0">
      {children}
    </td>
  </Row>
);

export const NameLink = ({ name, to }: { name: string; to: string }) => (
  <TextLink to={to} className="inline-block">
    <UntrustedText text={name} />
  </TextLink>
);
