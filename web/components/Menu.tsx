import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from 'react-router';
import { useConnection } from '../api/live-context.tsx';
import { clustersQuery } from '../api/queries.ts';
import { Icon } from '../ui/Icon.tsx';
import { useNavItems } from './useNavItems.ts';

/** The main navigation. On narrow screens it is a bottom bar, and "Add cluster" is only in the cluster menu. */
export function Menu() {
  const { clusterItems, globalItems } = useNavItems();
  const { pathname } = useLocation();
  return (
    <nav
      aria-label="Menu"
      className="menu flex gap-x-1 border-line bg-surface px-2 text-sm max-md:sticky max-md:bottom-0 max-md:z-20 max-md:order-last max-md:mt-auto max-md:border-t md:h-9 md:border-b md:px-4 print:hidden"
    >
      {[...clusterItems, ...globalItems].map(({ name, label, icon, to }) => (
        <Link
          key={name}
          to={to}
          aria-current={to.split('?')[0] === pathname ? 'page' : undefined}
          className={`relative flex items-center gap-1 border-transparent text-soft hover:text-ink aria-[current]:border-accent aria-[current]:text-ink max-md:min-w-0 max-md:flex-1 max-md:flex-col max-md:border-t-2 max-md:py-1.5 max-md:text-[0.6875rem] md:border-b-2 md:px-2 ${name === 'incidents' ? 'md:mr-auto' : ''} ${name === 'add' ? 'max-md:hidden' : ''}`}
        >
          <Icon name={icon} className="md:hidden" />
          {label}
          {name === 'incidents' && <OpenCount />}
        </Link>
      ))}
    </nav>
  );
}

function OpenCount() {
  const { data } = useQuery({ ...clustersQuery(), enabled: false });
  const stale = useConnection().state === 'lost';
  const open = data?.clusters.flatMap(({ incident }) => incident ?? []) ?? [];
  if (open.length === 0) return null;
  const isCritical = open.some(({ currentSeverity }) => currentSeverity !== 'degraded');
  return (
    <span
      className={`min-w-4 rounded-full border border-transparent px-1 text-center text-xs leading-3.5 font-semibold text-surface max-md:absolute max-md:top-0.5 max-md:left-1/2 max-md:ml-1 ${stale ? 'bg-unknown' : isCritical ? 'bg-offline' : 'bg-attention'}`}
    >
      <span className="sr-only">, </span>
      {open.length}
      <span className="sr-only">{stale ? ' open at the last update' : ' open'}</span>
    </span>
  );
}
