import { Link, useLocation } from 'react-router';
import { Icon } from '../ui/Icon.tsx';
import { useNavItems } from './useNavItems.ts';

/** The main navigation. On narrow screens it is a bottom bar. */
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
          className={`flex items-center gap-1 border-transparent text-soft hover:text-ink aria-[current]:border-accent aria-[current]:text-ink max-md:min-w-0 max-md:flex-1 max-md:flex-col max-md:border-t-2 max-md:py-1.5 max-md:text-[0.6875rem] md:border-b-2 md:px-2 ${name === globalItems[0]?.name ? 'md:ml-auto' : ''}`}
        >
          <Icon name={icon} className="md:hidden" />
          {name === 'add' ? (
            <span>
              Add<span className="max-md:sr-only"> cluster</span>
            </span>
          ) : (
            label
          )}
        </Link>
      ))}
    </nav>
  );
}
