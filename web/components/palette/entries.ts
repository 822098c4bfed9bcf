/** Builds and searches the command palette's entries. */
import type { FoundInstance } from '~wire/search.ts';
import { type Target, rankOf, toTarget } from '~domain/rank.ts';
import type { Offer } from '../actions/offers.ts';
import type { OfferedDeed } from './deeds.ts';
import { compareNatural } from '../../lib/natural.ts';
import type { Theme } from '../../url/display.tsx';
import type { Zone } from '../../lib/instant.ts';
import { MEMBER_TABS, type PagePaths } from '../../url/paths.ts';
import { reviewPaths } from '../../url/review-paths.ts';

/** Commands that also have a keyboard shortcut. */
export type KeyDeed = 'help' | 'moment' | 'live' | 'zones';

export type Deed =
  | { theme: Theme }
  | { zone: Zone }
  | { offer: Offer }
  | 'copy-link'
  | 'copy-link-to-now'
  | SessionDeed
  | KeyDeed;

export type SessionDeed = 'log-out' | 'log-out-everywhere';

export type Group = 'Pages' | 'Clusters' | 'Members' | 'Instances' | 'Actions';

export type PaletteEntry = {
  id: string;
  group: Group;
  name: string;
  /** Secondary text next to the name. */
  context: string;
  /** Additional search terms, which are not displayed. */
  also?: string;
  leads: { to: string } | { does: Deed };
  /** Hidden until the user types. */
  quiet?: boolean;
  /** The cluster and member whose status icon the entry shows. */
  cluster?: string;
  member?: string;
};

type Known = {
  /** The current cluster lists all its members. Other clusters list only the search results. */
  clusters: readonly { key: string; name: string; members: readonly string[] }[];
  /** All instances of the current cluster, plus the search results from other clusters. */
  instances: readonly FoundInstance[];
  here: { cluster: string | null; member: string | null; past: boolean };
  /** Null if the user cannot run actions on the current cluster. */
  deeds: readonly OfferedDeed[] | null;
  /** The user's name, or null if there is no session to log out of. */
  loggedIn: string | null;
  paths: PagePaths;
};

const place = (group: Group, name: string, context: string, to: string): PaletteEntry => ({
  id: `${group} ${to}`,
  group,
  name,
  context,
  leads: { to },
});

/** The order of this list breaks ties in the search ranking. */
export const allEntries = (known: Known): PaletteEntry[] => [
  ...pageEntries(known),
  ...clusterEntries(known),
  ...memberEntries(known),
  ...instanceEntries(known),
  ...deedEntries(known.deeds ?? []),
  ...ACTIONS.filter(
    ({ leads }) => !('does' in leads) || leads.does !== (known.here.past ? 'copy-link-to-now' : 'live'),
  ),
  ...(known.loggedIn === null ? [] : sessionEntries(known.loggedIn)),
];

function pageEntries({ clusters, here: { cluster, member }, paths }: Known): PaletteEntry[] {
  const page = (name: string, context: string, to: string, also = ''): PaletteEntry => ({
    ...place('Pages', name, context, to),
    also,
  });
  const pages: PaletteEntry[] = [];
  if (cluster !== null) {
    if (member !== null) {
      pages.push(...MEMBER_TABS.map((tab) => page(capital(tab), member, paths.member(cluster, member, tab))));
    }
    const name = clusters.find(({ key }) => key === cluster)?.name ?? cluster;
    pages.push(
      page('Overview', name, paths.cluster(cluster), 'status dashboard'),
      page('Instances', name, paths.instances(cluster), 'containers virtual machines vms'),
      page(
        'Timeline',
        name,
        paths.timeline(cluster),
        'history incident export report notes availability uptime',
      ),
      page('Compare two times', name, reviewPaths.compare(cluster, null, null), 'differences diff'),
      page('Wall', name, paths.wall(cluster)),
    );
  }
  if (cluster === null || clusters.length > 1) {
    pages.push(
      page('All clusters', '', paths.home),
      page('Timeline', 'all clusters', paths.timeline(), 'history changes'),
      page('Wall', 'all clusters', paths.wall()),
    );
  }
  pages.push(
    page('Set up a wall display', 'settings, QR code', paths.wallHelp, 'tv kiosk screen alert sound'),
    page('Add cluster', '', paths.enrol, 'token enrol enroll new connect'),
    page(
      'Settings',
      'clusters, access, history',
      paths.settings,
      'log in login users accounts certificates record alerts tokens',
    ),
    page('Audit log', 'user activity', paths.audit),
    page('Help', '', paths.help, 'docs manual'),
  );
  return pages;
}

const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

const clusterEntries = ({ clusters, paths }: Known): PaletteEntry[] =>
  clusters
    .map(({ key, name }) => ({ ...place('Clusters', name, '', paths.cluster(key)), cluster: key }))
    .toSorted((a, b) => compareNatural(a.name, b.name));

/** Members of the current cluster come first. */
function memberEntries({ clusters, here, deeds, paths }: Known): PaletteEntry[] {
  // If actions are unavailable, these terms lead to the member page, which shows the equivalent CLI commands.
  const also = deeds === null ? 'commands evacuate restore' : '';
  const nearFirst = clusters.toSorted(
    (a, b) =>
      Number(b.key === here.cluster) - Number(a.key === here.cluster) || compareNatural(a.name, b.name),
  );
  return nearFirst.flatMap(({ key, name: context, members }) =>
    members.toSorted(compareNatural).map((name) => ({
      ...place('Members', name, context, paths.member(key, name)),
      also,
      cluster: key,
      member: name,
    })),
  );
}

function instanceEntries({ clusters, instances, paths }: Known): PaletteEntry[] {
  const names = new Map(clusters.map(({ key, name }) => [key, name]));
  return instances.map(({ cluster, name, project, location }) => {
    const where = names.size > 1 ? `${location}, ${names.get(cluster) ?? cluster}` : location;
    return {
      ...place('Instances', name, where, paths.instances(cluster, name)),
      id: `Instances ${cluster}/${project}/${name}`,
      also: project,
    };
  });
}

const action = (name: string, context: string, does: Deed): PaletteEntry => ({
  id: `Actions ${name}`,
  group: 'Actions',
  name,
  context,
  leads: { does },
});

export const deedEntries = (deeds: readonly OfferedDeed[]): PaletteEntry[] =>
  deeds.map(({ offer, context, near }) => ({
    ...action(`${offer.word} ${offer.name}`.trim(), offer.unable ?? context, { offer }),
    id: `Actions ${JSON.stringify(offer.given)}`,
    quiet: !near,
  }));

const sessionEntries = (name: string): PaletteEntry[] => [
  action('Log out', name, 'log-out'),
  action('Log out everywhere', name, 'log-out-everywhere'),
];

const ACTIONS: readonly PaletteEntry[] = [
  action('Return to live', 'time', 'live'),
  action('Copy link to this view', '', 'copy-link'),
  action('Copy permalink', 'link to the current time', 'copy-link-to-now'),
  action('Go to time…', 'past, history', 'moment'),
  action('Light theme', 'colors', { theme: 'light' }),
  action('Dark theme', 'colors', { theme: 'dark' }),
  action('System theme', 'colors', { theme: 'system' }),
  action('Times in UTC', 'time zone', { zone: 'utc' }),
  action('Local time', 'time zone', { zone: 'local' }),
  action('Choose time zone…', '', 'zones'),
  action('Keyboard shortcuts', 'help', 'help'),
];

/** Entries preprocessed for a search on every keystroke. */
export type Index = readonly { entry: PaletteEntry; target: Target }[];

export const toIndex = (entries: readonly PaletteEntry[]): Index =>
  entries.map((entry) => ({
    entry,
    target: toTarget(entry.name, `${entry.context} ${entry.also ?? ''} ${entry.group}`),
  }));

/** Rendering more results would make typing lag. */
export const MOST_SHOWN = 50;

/** `hidden` is the number of matches beyond `MAX_RESULTS`. */
export type Found = { groups: { value: Group; items: PaletteEntry[] }[]; hidden: number };

/** Breaks ties when results are truncated: small groups take priority over large ones. */
const KEPT: readonly Group[] = ['Pages', 'Actions', 'Clusters', 'Members', 'Instances'];
/** The order of groups with equal rank, as with an empty query. */
const USUAL: readonly Group[] = ['Pages', 'Clusters', 'Members', 'Actions', 'Instances'];

/** Returns the matches, best first within each group. Groups are ordered by their best match. */
export function find(typed: string, index: Index): Found {
  const isNothing = typed.trim() === '';
  const fitting = index.flatMap(({ entry, target }) => {
    if (isNothing && entry.quiet === true) return [];
    const rank = rankOf(typed, target);
    return rank === null ? [] : [{ entry, rank }];
  });
  const best = fitting
    .toSorted((a, b) => a.rank - b.rank || KEPT.indexOf(a.entry.group) - KEPT.indexOf(b.entry.group))
    .slice(0, MOST_SHOWN);
  const groups = USUAL.flatMap((value) => {
    const ofGroup = best.filter(({ entry }) => entry.group === value);
    const [first] = ofGroup;
    return first === undefined ? [] : [{ value, rank: first.rank, items: ofGroup.map(({ entry }) => entry) }];
  });
  return {
    groups: groups.toSorted((a, b) => a.rank - b.rank).map(({ value, items }) => ({ value, items })),
    hidden: fitting.length - best.length,
  };
}
