/** How to recognize that the page of each route in routes.txt has loaded. */

export type ExpectedPage = {
  /** A part of the document title, which only the running app sets. */
  title: string;
  /** A selector for content that the title does not imply, such as a tab or a lazily loaded chart. */
  shows?: string;
  /** The page is sent with this error status. */
  status?: number;
};

const NOT_FOUND: ExpectedPage = { title: 'Page not found', status: 404 };
const MEMBER = 'node-2 · prod';

export const PAGES: Readonly<Record<string, ExpectedPage>> = {
  '/': { title: 'Clusters', shows: 'tbody tr' },
  '/*': NOT_FOUND,
  '/clusters/:cluster': { title: 'prod', shows: '[role=rowheader]' },
  '/clusters/:cluster/*': NOT_FOUND,
  '/clusters/:cluster/activity': { title: 'Activity · prod' },
  '/activity': { title: 'Activity · All clusters' },
  '/clusters/:cluster/compare': { title: 'Compare · prod' },
  '/clusters/:cluster/instances': { title: 'Instances · prod', shows: 'tbody tr' },
  '/clusters/:cluster/instances/:project/:instance': { title: 'db-1 · prod' },
  '/clusters/:cluster/maintenance': { title: 'Maintenance · prod' },
  '/clusters/:cluster/maintenance/:run': {
    title: 'Maintenance run · prod',
    shows: '[aria-label="Run status"]',
  },
  '/clusters/:cluster/members/:member': { title: MEMBER, shows: '[aria-label=Trends] dl:has(svg)' },
  '/clusters/:cluster/members/:member/events': { title: MEMBER },
  '/clusters/:cluster/members/:member/hardware': { title: MEMBER, shows: 'tbody tr' },
  '/clusters/:cluster/members/:member/instances': { title: MEMBER, shows: 'tbody tr' },
  '/clusters/:cluster/members/:member/raw': { title: MEMBER, shows: 'pre' },
  '/clusters/:cluster/members/:member/storage': { title: MEMBER },
  '/clusters/:cluster/members/:member/usage': { title: MEMBER, shows: 'figure' },
  '/clusters/:cluster/report': { title: 'Report · prod', shows: 'article h1' },
  '/clusters/:cluster/resilience': { title: 'Resilience · prod', shows: 'input[type=checkbox]' },
  '/clusters/:cluster/timeline': { title: 'Timeline · prod' },
  '/clusters/:cluster/usage': { title: 'Usage · prod', shows: 'figure' },
  '/docs/:page?': { title: 'Manual', shows: 'table' },
  '/enrol': { title: 'Add a cluster' },
  '/help': { title: 'Help' },
  '/help/wall': { title: 'Set up a wall display' },
  '/incidents': { title: 'Incidents' },
  '/incidents/:id': { title: 'lab' },
  '/login': { title: 'Log in', shows: 'input[type=password]' },
  '/settings': { title: 'Settings' },
  '/settings/about': { title: 'About · Settings' },
  '/settings/access': { title: 'Access · Settings' },
  '/settings/audit': { title: 'Audit log · Settings' },
  '/settings/clusters': { title: 'Clusters · Settings' },
  '/settings/storage': { title: 'Storage · Settings' },
  '/settings/tokens': { title: 'Tokens and displays · Settings' },
  '/timeline': { title: 'Timeline · All clusters' },
  '/wall': { title: 'All clusters', shows: '.site-panel' },
  '/wall/:cluster': { title: 'prod' },
};
