import type { ReactNode } from 'react';

/** `value` is undefined if there is no reading. `children` is the line, or without `detail` the entries that replace both. */
type TrendCardProps = {
  label: ReactNode;
  /** A period or a link, which a phone has no room for. */
  period?: ReactNode;
  value?: string | undefined;
  /** Set if the value is only the last known one. */
  age?: ReactNode;
  detail?: ReactNode;
  children: ReactNode;
};

/** A current figure above its recent history. It is an entry of a description list. */
export const TrendCard = ({ label, period, value = '–', age, detail, children }: TrendCardProps) => (
  <div className="panel relative flex min-w-0 flex-col gap-0.5 rounded-md border border-line bg-surface px-5 py-3 has-aria-[current]:border-accent">
    <dt className="flex justify-between gap-2 text-faint">
      {label}
      {age}
      {period && <span className="shrink-0 text-sm/5 max-sm:hidden">{period}</span>}
    </dt>
    {detail === undefined ? (
      children
    ) : (
      <>
        <dd className="line-clamp-3 text-soft">
          <span className={`mr-0.5 text-xl ${age ? 'reading-old' : 'font-semibold text-ink'}`}>{value}</span>{' '}
          {detail}
        </dd>
        <dd className="mt-auto h-11 pt-2">{children}</dd>
      </>
    )}
  </div>
);
