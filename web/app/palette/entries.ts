import { type RankTarget, rankOf, toRankTarget } from '~domain/activity/rank.ts';
import { capitalize } from '~domain/text/clause.ts';
import type { DeletedInstance, InstanceMatch } from '~wire/search.ts';
import { chosenRange } from '#web/core/url/chart-range.ts';
import type { Theme } from '#web/core/url/display.tsx';
import { MEMBER_TABS, type PagePaths } from '#web/core/url/paths.ts';
import type { Offer } from '#web/features/actions/offers.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import type { Zone } from '#web/lib/time/instant.ts';
import type { PaletteAction } from './palette-actions.ts';

/** Commands that also have a keyboard shortcut. */
export type ShortcutCommand = 'help' | 'moment' | 'live' | 'zones';

export type PaletteCommand =
  | { theme: Theme }
  | { zone: Zone }
  | { offer: Offer }
  | 'copy-link'
  | 'copy-link-to-now'
  | SessionCommand
  | ShortcutCommand;

export type SessionCommand = 'log-out' | 'log-out-everywhere';

export type PaletteGroup =
  | 'Pages'
  | 'Clusters'
  | 'Servers'
  | 'Members'
  | 'Instances'
  | 'Actions'
  | 'Related actions'
  | 'Deleted instances';

export type PaletteEntry = {
  id: string;
  addresses?: readonly string[];
  group: PaletteGroup;
  name: string;
  /** Secondary text next to the name. */
  context: string;
  /** Additional search terms, which are not displayed. */
  keywords?: string;
  target: { to: string } | { command: PaletteCommand };
  /** The member, instance or other object that an action changes. */
  subject?: { name: string; context: string };
  /** Hidden until the user types. */
  searchOnly?: boolean;
  /** The cluster and member whose status icon the entry shows. */
  cluster?: string;
  member?: string;
};

type PaletteSources = {
  /**
   * The clusters to search. `members` is complete for the current cluster, and contains only the search
   * matches for other clusters.
   */
  clusters: readonly { key: string; name: string; members: readonly string[]; standalone?: boolean }[];
  /** All instances of the current cluster, plus the search results from other clusters. */
  instances: readonly InstanceMatch[];
  here: { cluster: string | null; member: string | null; past: boolean; query?: string };
  /** Null if the user cannot run actions on the current cluster. */
  actions: readonly PaletteAction[] | null;
  /** The user's name, or null if there is no session to log out of. */
  loggedIn: string | null;
  canAddCluster: boolean;
  paths: PagePaths;
};

const linkEntry = (group: PaletteGroup, name: string, context: string, to: string): PaletteEntry => ({
  id: `${group} ${to}`,
  group,
  name,
  context,
  target: { to },
});

/** The order of this list breaks ties in the search ranking. */
export const allEntries = (sources: PaletteSources): PaletteEntry[] => [
  ...pageEntries(sources),
  ...clusterEntries(sources),
  ...memberEntries(sources),
  ...instanceEntries(sources),
  ...actionEntries(sources.actions ?? []),
  ...ACTIONS.filter(
    ({ target }) =>
      !('command' in target) || target.command !== (sources.here.past ? 'copy-link-to-now' : 'live'),
  ),
  ...(sources.loggedIn === null ? [] : sessionEntries(sources.loggedIn)),
];

function pageEntries({
  clusters,
  here: { cluster, member, query = '' },
  canAddCluster,
  paths,
}: PaletteSources): PaletteEntry[] {
  const page = (name: string, context: string, to: string, keywords = ''): PaletteEntry => ({
    ...linkEntry('Pages', name, context, to),
    keywords,
  });
  const pages: PaletteEntry[] = [];
  if (cluster !== null) {
    const {
      name = cluster,
      standalone = false,
      members = [],
    } = clusters.find(({ key }) => key === cluster) ?? {};
    // A standalone server has its tabs on every page, except for the two that the pages below repeat.
    const host = standalone ? (members[0] ?? null) : member;
    const tabs = MEMBER_TABS.filter((tab) => !standalone || (tab !== 'overview' && tab !== 'instances'));
    if (host !== null) {
      pages.push(
        ...tabs.map((tab) =>
          page(capitalize(tab), host, paths.member(cluster, host, tab, chosenRange(query))),
        ),
      );
    }
    pages.push(
      page('Overview', name, paths.cluster(cluster), 'status dashboard'),
      page('Instances', name, paths.instances(cluster), 'containers virtual machines vms'),
      page(
        'Timeline',
        name,
        paths.timeline(cluster),
        'history incident export report notes availability uptime',
      ),
      ...(standalone
        ? [page('Server details', name, paths.clusterDetails(cluster), 'version certificate')]
        : [
            page('Resilience', name, paths.resilience(cluster), 'what if failures capacity healing findings'),
            page('Maintenance', name, paths.maintenance(cluster), 'rolling reboot update patch runs'),
            page('Cluster details', name, paths.clusterDetails(cluster), 'member_config join token leader'),
          ]),
      page('Compare two times', name, paths.compare(cluster), 'differences diff'),
      page('Wall', name, paths.wall(cluster)),
      page('Activity', name, paths.activity(cluster), 'who changed deleted failed events log'),
      page('Usage', name, paths.usage(cluster), 'cpu memory network disk load slow'),
    );
  }
  if (cluster === null || clusters.length > 1) {
    pages.push(
      page('All clusters', '', paths.home),
      page('Timeline', 'all clusters', paths.timeline(), 'history changes'),
      page('Activity', 'all clusters', paths.activity(), 'who changed deleted failed events log'),
      page('Wall', 'all clusters', paths.wall()),
    );
  }
  pages.push(
    page('Incidents', 'silences, channels', paths.incidents(), 'alerts notifications acknowledge outages'),
    page('Set up a wall display', 'settings, QR code', paths.wallHelp, 'tv kiosk screen alert sound'),
    ...(canAddCluster ? [page('Add cluster', '', paths.enroll, 'token enrol enroll new connect')] : []),
    page(
      'Settings',
      'connections, access, storage',
      paths.settings(),
      'clusters certificates endpoints actions rights',
    ),
    page('Access', 'settings', paths.settings('access'), 'log in login users accounts sso https tls'),
    page('Tokens and displays', 'settings', paths.settings('tokens'), 'api links revoke'),
    page('Storage', 'settings', paths.settings('storage'), 'database retention record history'),
    page('About', 'settings', paths.settings('about'), 'version configuration'),
    page('Audit log', 'user activity', paths.settings('audit')),
    page('Help', '', paths.help, 'docs manual'),
  );
  return pages;
}

const clusterEntries = ({ clusters, paths }: PaletteSources): PaletteEntry[] =>
  clusters
    .map(({ key, name, standalone }) => ({
      ...linkEntry(standalone ? 'Servers' : 'Clusters', name, '', paths.cluster(key)),
      cluster: key,
    }))
    .toSorted((a, b) => compareNatural(a.name, b.name));

/** Members of the current cluster come first. */
function memberEntries({ clusters, here, actions, paths }: PaletteSources): PaletteEntry[] {
  // If the user cannot start actions, these search terms find the member page, which shows the equivalent CLI
  // commands.
  const keywords = actions === null ? 'commands evacuate restore' : '';
  const currentFirst = clusters.toSorted(
    (a, b) =>
      Number(b.key === here.cluster) - Number(a.key === here.cluster) || compareNatural(a.name, b.name),
  );
  return currentFirst.flatMap(({ key, name: context, members, standalone }) =>
    // A standalone server is listed already, unless its host has another name.
    members
      .filter((name) => !standalone || name !== context)
      .toSorted(compareNatural)
      .map((name) => ({
        ...linkEntry(standalone ? 'Servers' : 'Members', name, context, paths.member(key, name)),
        keywords: standalone ? '' : keywords,
        cluster: key,
        member: name,
      })),
  );
}

/** Instances of different projects can have the same name. */
const inProject = (project: string, where: string): string =>
  project === 'default' ? where : `${project}, ${where}`;

function instanceEntries({ clusters, instances, paths }: PaletteSources): PaletteEntry[] {
  const byKey = new Map(clusters.map((each) => [each.key, each]));
  return instances.map(({ cluster, name, project, location, addresses = [] }) => {
    const { name: clusterName = cluster, standalone = false } = byKey.get(cluster) ?? {};
    const onMember = byKey.size > 1 ? `${location}, ${clusterName}` : location;
    const where = standalone ? clusterName : onMember;
    return {
      ...linkEntry('Instances', name, inProject(project, where), paths.instance(cluster, project, name)),
      id: `Instances ${cluster}/${project}/${name}`,
      keywords: `${project} ${location}`,
      addresses,
    };
  });
}

export const deletedEntries = (
  instances: readonly DeletedInstance[],
  clusters: PaletteSources['clusters'],
  paths: PagePaths,
): PaletteEntry[] =>
  instances.map(({ cluster, project, name }) => {
    const where = clusters.find(({ key }) => key === cluster)?.name ?? cluster;
    return {
      ...linkEntry(
        'Deleted instances',
        name,
        inProject(project, where),
        paths.instance(cluster, project, name),
      ),
      keywords: project,
    };
  });

const action = (name: string, context: string, command: PaletteCommand): PaletteEntry => ({
  id: `Actions ${name}`,
  group: 'Actions',
  name,
  context,
  target: { command },
});

export const actionEntries = (actions: readonly PaletteAction[]): PaletteEntry[] =>
  actions.map(({ offer, context, suggested }) => ({
    ...action(`${offer.label} ${offer.name}`.trim(), offer.disabledReason ?? context, { offer }),
    id: `Actions ${JSON.stringify(offer.preset)}`,
    subject: { name: offer.name, context },
    searchOnly: !suggested,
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

/** Entries that are preprocessed so that searching is fast enough to run on every keystroke. */
export type PaletteIndex = readonly {
  entry: PaletteEntry;
  target: RankTarget;
  subject: RankTarget | undefined;
}[];

export const toIndex = (entries: readonly PaletteEntry[]): PaletteIndex =>
  entries.map((entry) => ({
    entry,
    target: toRankTarget(
      entry.name,
      `${entry.context} ${entry.keywords ?? ''} ${entry.group}`,
      entry.addresses,
    ),
    subject: entry.subject && toRankTarget(entry.subject.name, entry.subject.context),
  }));

/** Rendering more results would make typing lag. */
export const MAX_RESULTS = 50;

/** `hidden` is the number of matches beyond `MAX_RESULTS`. */
export type PaletteResults = { groups: { value: PaletteGroup; items: PaletteEntry[] }[]; hidden: number };

/** Breaks ties when results are truncated: small groups take priority over large ones. */
const GROUP_PRIORITY: readonly PaletteGroup[] = [
  'Pages',
  'Actions',
  'Clusters',
  'Servers',
  'Members',
  'Instances',
  'Related actions',
  'Deleted instances',
];
/** The display order of groups that match equally well, for example when the query is empty. */
const GROUP_ORDER: readonly PaletteGroup[] = [
  'Pages',
  'Clusters',
  'Servers',
  'Members',
  'Actions',
  'Instances',
];
/**
 * These follow the others, however well they match. An action must not precede its subject, and deleted instances
 * arrive last, when they would replace the result that Enter is about to open.
 */
const LAST_GROUPS: readonly PaletteGroup[] = ['Related actions', 'Deleted instances'];

/** Returns the matches, best first within each group. Groups are ordered by their best match. */
export function find(typed: string, index: PaletteIndex): PaletteResults {
  const isEmptyQuery = typed.trim() === '';
  const matches = index.flatMap(({ entry, target, subject }) => {
    if (isEmptyQuery && entry.searchOnly === true) return [];
    // A query that the subject alone satisfies does not ask for the action.
    const subjectRank = subject && !isEmptyQuery ? rankOf(typed, subject) : null;
    const rank = subjectRank ?? rankOf(typed, target);
    const group: PaletteGroup = subjectRank === null ? entry.group : 'Related actions';
    return rank === null ? [] : [{ entry, group, rank }];
  });
  const best = matches
    .toSorted((a, b) => a.rank - b.rank || GROUP_PRIORITY.indexOf(a.group) - GROUP_PRIORITY.indexOf(b.group))
    .slice(0, MAX_RESULTS);
  const groups = [...GROUP_ORDER, ...LAST_GROUPS].flatMap((value) => {
    const ofGroup = best.filter(({ group }) => group === value);
    const [first] = ofGroup;
    if (first === undefined) return [];
    const rank = LAST_GROUPS.includes(value) ? Number.MAX_VALUE : first.rank;
    return [{ value, rank, items: ofGroup.map(({ entry }) => entry) }];
  });
  return {
    groups: groups.toSorted((a, b) => a.rank - b.rank).map(({ value, items }) => ({ value, items })),
    hidden: matches.length - best.length,
  };
}
