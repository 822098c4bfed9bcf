import { useLocation, useNavigation } from 'react-router';
import type { Member } from '~wire/snapshot.ts';
import { memberTabOf, usePaths } from '#web/core/url/paths.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { Button, ButtonLink } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type NeighborLinksProps = { members: readonly Member[]; current: string; cluster: string };

const LINK = 'max-w-36 min-w-0';
const END = `${LINK} opacity-40 disabled:bg-transparent disabled:text-soft`;
/** Longer names would be cut off, and take the space of the headline. */
const MAX_NAME_LENGTH = 14;

/** Links to the previous and next member in name order, preserving the current tab and query string. */
export function NeighborLinks({ members, current, cluster }: NeighborLinksProps) {
  const paths = usePaths();
  const { pathname, search } = useLocation();
  const to = (name: string) => {
    const [path = ''] = paths.member(cluster, name, memberTabOf(pathname)).split('?');
    return { pathname: path, search };
  };
  const names = members.map((member) => member.server_name).toSorted(compareNatural);
  // While a neighbor's page loads, another click continues from that neighbor.
  const loadingPath = useNavigation().location?.pathname;
  const loading = loadingPath && names.find((name) => loadingPath.endsWith(to(name).pathname));
  const at = names.indexOf(loading ?? current);
  const [before, after] = [names[at - 1], names[at + 1]];
  const label = names.some(({ length }) => length > MAX_NAME_LENGTH) ? 'sr-only' : 'one-line';
  if (before === undefined && after === undefined) return null;
  // An end is as wide as the link that led to it, or one click too many would hit the button beside it.
  const spacer = <UntrustedText text={loading ?? current} className={`invisible ${label}`} />;
  return (
    <nav
      aria-label="Other members"
      className="flex h-7 min-w-0 rounded-sm border border-line text-sm text-soft"
    >
      {before === undefined ? (
        <Button look="ghost" disabled title="This is the first member" className={END}>
          <Icon name="left" />
          {spacer}
        </Button>
      ) : (
        <ButtonLink look="ghost" to={to(before)} rel="prev" title={before} className={LINK}>
          <Icon name="left" />
          <span className="sr-only">Previous member: </span>
          <UntrustedText text={before} className={label} />
        </ButtonLink>
      )}
      {after === undefined ? (
        <Button look="ghost" disabled title="This is the last member" className={END}>
          {spacer}
          <Icon name="right" />
        </Button>
      ) : (
        <ButtonLink look="ghost" to={to(after)} rel="next" title={after} className={LINK}>
          <span className="sr-only">Next member: </span>
          <UntrustedText text={after} className={label} />
          <Icon name="right" />
        </ButtonLink>
      )}
    </nav>
  );
}
