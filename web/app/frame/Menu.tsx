import { useQuery } from '@tanstack/react-query';
import { Link, useLocation } from 'react-router';
import { useConnection } from '#web/core/api/live-context.tsx';
import { clustersQuery } from '#web/core/api/queries.ts';
import { type NavItem, type NavItemName, useNavItems } from '#web/core/components/frame/useNavItems.ts';
import { currentNavItem } from '#web/lib/current-nav-item.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Popover, closePopover } from '#web/ui/Popover.tsx';

/** The items of the bottom bar. All other items are under "More". */
const IN_BOTTOM_BAR: ReadonlySet<NavItemName> = new Set(['overview', 'instances', 'timeline', 'incidents']);

/** The main navigation of wide screens, where it shares the header's row. The rarely used pages are under "More". */
export function HeaderMenu() {
  const { clusterItems, globalItems } = useNavItems();
  const items = [...clusterItems, ...globalItems];
  const current = currentNavItem(items, useLocation().pathname)?.name;
  return (
    <nav
      aria-label="Menu"
      className="flex shrink-0 grow self-stretch text-sm max-[96rem]:hidden print:hidden"
    >
      {clusterItems.map(({ name, label, to }) => (
        <Link
          key={name}
          to={to}
          aria-current={name === current ? 'page' : undefined}
          className={`nav-item ${name === 'incidents' ? 'min-w-24' : ''}`}
        >
          {label}
          {name === 'incidents' && <OpenCount />}
        </Link>
      ))}
      <Button
        look="ghost"
        popoverTarget="header-more"
        aria-current={globalItems.some(({ name }) => name === current) || undefined}
        className="nav-item rounded-none"
      >
        More
        <Icon name="chevron" className="size-3.5 text-faint" />
      </Button>
      <Popover id="header-more" label="More" className="w-48">
        <MenuLinks items={globalItems} current={current} />
      </Popover>
    </nav>
  );
}

type MenuLinksProps = { items: readonly NavItem[]; current: NavItemName | undefined };

const MenuLinks = ({ items, current }: MenuLinksProps) =>
  items.map(({ name, label, icon, to }) => (
    <ButtonLink
      key={name}
      look="menu"
      to={to}
      aria-current={name === current ? 'page' : undefined}
      onClick={closePopover}
      className="max-md:h-11"
    >
      <Icon name={icon} className="text-soft" />
      {label}
    </ButtonLink>
  ));

/** The main navigation of other screens. On narrow ones it is a bottom bar. */
export function Menu() {
  const { clusterItems, globalItems } = useNavItems();
  const items = [...clusterItems, ...globalItems];
  const current = currentNavItem(items, useLocation().pathname)?.name;
  const isMoreCurrent = current !== undefined && !IN_BOTTOM_BAR.has(current);
  return (
    <nav
      aria-label="Menu"
      className="flex shrink-0 border-line bg-surface px-2 text-sm max-md:sticky max-md:bottom-0 max-md:z-20 max-md:order-last max-md:mt-auto max-md:h-(--bottom-bar) max-md:border-t md:h-9 md:border-b md:px-4 lg:gap-x-1 min-[96rem]:hidden print:hidden"
    >
      {items.map(({ name, label, icon, to }) => (
        <Link
          key={name}
          to={to}
          aria-current={name === current ? 'page' : undefined}
          className={`nav-item ${name === 'wall' ? 'md:mr-auto' : ''} ${IN_BOTTOM_BAR.has(name) ? '' : 'max-md:hidden'}`}
        >
          <Icon name={icon} className="md:hidden" />
          {label}
          {name === 'incidents' && <OpenCount />}
        </Link>
      ))}
      <Button
        look="ghost"
        popoverTarget="more"
        aria-current={isMoreCurrent || undefined}
        className="nav-item md:hidden"
      >
        <Icon name="more" className="*:stroke-3" />
        More
      </Button>
      <Popover id="more" label="More" className="popover-above-bar w-56 text-base md:hidden">
        <MenuLinks items={items.filter(({ name }) => !IN_BOTTOM_BAR.has(name))} current={current} />
        {/* `Keyboard` opens the dialog through `data-shortcut`. */}
        <Button look="menu" data-shortcut="moment" onClick={closePopover} className="h-11">
          <Icon name="clock" className="text-soft" />
          Go to time…
        </Button>
      </Popover>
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
      className={`min-w-4 rounded-full border border-transparent px-1 text-center text-xs leading-3.5 font-semibold forced-colors:bg-transparent max-md:absolute max-md:top-0.5 max-md:left-1/2 max-md:ml-1 ${stale ? 'bg-unknown text-surface' : isCritical ? 'bg-offline text-surface' : 'bg-attention-glow text-[#000]'}`}
    >
      <span className="sr-only">, </span>
      {open.length}
      <span className="sr-only">{stale ? ' open at the last update' : ' open'}</span>
    </span>
  );
}
