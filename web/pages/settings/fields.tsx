import type { ClusterSettings } from '~wire/settings.ts';

export const control = 'h-8 max-w-full rounded-sm border border-control bg-surface px-2';

export const formValues = (form: HTMLFormElement): ReadonlyMap<string, string> =>
  new Map([...new FormData(form)].map(([name, value]) => [name, typeof value === 'string' ? value : '']));

/** Cluster selector. The empty value means all clusters. */
export const ClusterField = ({ clusters }: { clusters: readonly ClusterSettings[] }) => (
  <select name="cluster" className={control}>
    <option value="">all clusters</option>
    {clusters.map(({ key, name }) => (
      <option key={key} value={key}>
        {name}
      </option>
    ))}
  </select>
);
