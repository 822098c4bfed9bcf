/** The views of each page transcript. */

import { MOMENTS, type Moment, type View } from './transcriber.ts';
import { type Step, click, enter, focus, loseConnection, point, press, wait } from './user-steps.ts';

/** Checks a page at every moment, and writes it down at the given ones. */
const always = (url: string, written: readonly Moment[] = MOMENTS, more: Partial<View> = {}): View[] =>
  MOMENTS.map((moment) => ({ moment, url, isUnwritten: !written.includes(moment), ...more }));

const FAULTS: readonly Moment[] = ['healthy', 'failed host', 'no quorum', 'past'];
const ONCE: readonly Moment[] = ['healthy'];

const at = (moment: Moment, url: string, ...steps: Step[][]): View => ({ moment, url, steps });

const CLUSTER = '/clusters/:cluster';
const MEMBER = `${CLUSTER}/members/:member`;

const TIMELINE = `${CLUSTER}/timeline`;
const INSTANCE = `${CLUSTER}/instances/:instance`;
const INCIDENT = '/incidents/:incident';
const LANES = '[role=application] > div';
const CLOSE = press('Escape');

/** Opens the dialog of an entry in a menu of actions. The steps never confirm, because all pages share the scene. */
const action = (menu: string, name: string): Step[] => [CLOSE, click(menu), click(name)];

const STANDALONE_PAGES = [
  '/',
  ...['', '/usage', '/storage', '/hardware', '/events'].map((tab) => `${MEMBER}${tab}`),
  `${CLUSTER}/instances`,
  `${CLUSTER}/activity`,
  INSTANCE,
  TIMELINE,
  `${TIMELINE}?as=table`,
  `${CLUSTER}/compare?from=:before&to=now`,
  '/incidents',
  INCIDENT,
  '/wall',
];

/** None of these pages may use the words of a cluster. */
export const STANDALONE_VIEWS: readonly View[] = (['standalone', 'dead standalone'] as const).flatMap(
  (moment) => STANDALONE_PAGES.map((url) => ({ moment, url })),
);

export const VIEWS: Readonly<Record<string, readonly View[]>> = {
  'small-site': [
    ...['/', '/wall', '/timeline', '/clusters/nas', '/wall/nas'].map((url) => at('small site', url)),
    { ...at('small site', '/'), isFrame: true },
    at('small site', '/', [loseConnection(20)]),
  ],
  standalone: [
    ...STANDALONE_VIEWS,
    { ...at('standalone', '/'), isFrame: true },
    at('standalone', `${CLUSTER}/resilience`),
    at('standalone', `${CLUSTER}/maintenance`),
  ],
  frame: [
    ...always(CLUSTER, MOMENTS, { isFrame: true }),
    {
      ...at('site', CLUSTER, [click('Cluster:')], [click('User menu')], [loseConnection(20)]),
      isFrame: true,
    },
    { ...at('resolved', `${INCIDENT}?at=:before`), isFrame: true },
    { ...at('resolved', `${CLUSTER}?at=yesterday`), isFrame: true, isError: true },
    {
      ...at(
        'past',
        CLUSTER,
        [click('+10 s')],
        [press('g m'), enter('Go to time', '18:01'), press('Enter')],
        [press('g t')],
        [press('g l')],
      ),
      isFrame: true,
    },
  ],
  dialogs: [
    at(
      'healthy',
      MEMBER,
      [press('Control+k')],
      [enter('Find', 'db')],
      [enter('Find', 'evac')],
      [CLOSE, press('?')],
    ),
    at('site', '/', [press('Control+k'), enter('Find', 'shop-30')], [enter('Find', 'edge')]),
    at(
      'resolved',
      CLUSTER,
      [press('g m')],
      [enter('Go to time', 'teatime'), press('Enter')],
      [CLOSE, press('g z'), enter('Find', 'berlin')],
    ),
    at('healthy', `${CLUSTER}?details=cluster`),
  ],
  overview: [
    ...always(CLUSTER),
    ...always('/', ['site']),
    at('site', '/', [enter('Group by', 'tier')], [loseConnection(20)]),
    ...['edge-dresden', 'edge-bremen', 'staging'].map((cluster) => at('site', `/clusters/${cluster}`)),
    at(
      'failed host',
      CLUSTER,
      [click('Memory')],
      [enter('Filter', 'node-2')],
      [click('Columns')],
      [click('Version')],
      [loseConnection(20)],
    ),
    at('site', `${CLUSTER}?view=domains`),
    at('healthy', `${CLUSTER}?view=groups`),
    at('resolved', `${CLUSTER}?at=2027-01-01T12:00:00Z`),
  ],
  activity: [
    ...always(`${CLUSTER}/activity`),
    ...always('/activity', ['site']),
    at('site', '/activity', [click('Failed')], [enter('Search activity', 'edge')], [loseConnection(20)]),
  ],
  member: [
    ...always(MEMBER),
    ...['/usage', '/instances', '/storage', '/hardware', '/events', '/raw'].flatMap((tab) =>
      always(MEMBER + tab, ['healthy', 'no quorum']),
    ),
    at(
      'resolved',
      `${MEMBER}?range=1h`,
      [click('Memory chart')],
      [click('Show as table')],
      [click('Load chart')],
      [press('[')],
    ),
    { ...at('healthy', `${CLUSTER}/members/node-9`), isError: true },
  ],
  instances: [
    ...always(`${CLUSTER}/instances`),
    ...always(`${CLUSTER}/usage`),
    at(
      'failed host',
      `${CLUSTER}/instances`,
      [click('Memory')],
      [click('Unknown')],
      [enter('Filter instances', 'shop')],
      [click('Columns')],
    ),
    at('healthy', `${CLUSTER}/instances?columns=name,project,type,created,profiles&sort=-name`),
    at('healthy', `${CLUSTER}/instances`, [click('Select db'), click('Select dns')]),
    ...always(INSTANCE, [...FAULTS, 'resolved']),
    at('site', '/clusters/edge-dresden/instances/default/till'),
    at('healthy', INSTANCE, [click('Watched')], [click('Show as table')]),
    at('healthy', `${CLUSTER}/instances/default/scratch`),
    { ...at('healthy', `${CLUSTER}/instances/shop/nothing`), isError: true },
  ],
  actions: [
    at(
      'healthy',
      MEMBER,
      [click('Actions on node-3')],
      [click('Evacuate')],
      [click('Stop')],
      action('Actions on node-3', 'Edit'),
      [enter('Description', 'Bottom of the rack'), enter('Configuration', 'user.owner=ana'), click('gpu')],
      action('Actions on node-3', 'Remove'),
      action('Actions on node-3', 'Rename'),
      [enter('New name', 'node-1')],
    ),
    at('failed host', MEMBER, [click('Actions on node-3')], [click('Remove')]),
    at('site', '/clusters/staging/members/node-2', [click('Actions on node-2'), click('Restore')]),
    at(
      'healthy',
      CLUSTER,
      [click('Actions on the cluster')],
      [click('Add a member')],
      action('Actions on the cluster', 'Create'),
    ),
    at('healthy', INSTANCE, [click('Actions on db')], [click('Stop')], action('Actions on db', 'Move')),
  ],
  timeline: [
    ...always(TIMELINE),
    at(
      'resolved',
      TIMELINE,
      [click('Evidence for node-3'), click('Events and leader')],
      [click('Table')],
      [click('By day')],
      [click('Export')],
    ),
    at(
      'resolved',
      TIMELINE,
      [click('Zoom in')],
      [click('Earlier')],
      [click('Custom range')],
      [click('Add note')],
    ),
    at('resolved', `${TIMELINE}?from=:before&to=:now&sel=:before..:during`),
    at('resolved', TIMELINE, [click('Show')], [click('With problems')], [enter('Search events', 'reboot')]),
    at('resolved', TIMELINE, [point('the lanes', LANES, 1000)], [point('the lanes', LANES, 900, 1200)]),
    at(
      'resolved',
      TIMELINE,
      [focus('Lanes:'), press('End ArrowLeft ArrowDown')],
      [press('s ArrowLeft ArrowLeft s')],
      [press('Enter')],
    ),
  ],
  report: always(`${CLUSTER}/report?from=:before&to=:now`, ['resolved']),
  'timeline-of-all': [
    ...always('/timeline', ['resolved', 'site']),
    at('site', '/timeline?cluster=edge-dresden', [enter('Cluster', 'edge-bremen')]),
    at('site', '/timeline?level=degraded'),
  ],
  compare: [
    ...always(`${CLUSTER}/compare?from=:before&to=now`, ['healthy', 'no quorum', 'resolved', 'site']),
    at('site', '/clusters/edge-dresden/compare?from=2027-01-12T09:00:30Z&to=now'),
    at('healthy', `${CLUSTER}/compare?to=now`),
  ],
  resilience: [
    ...always(`${CLUSTER}/resilience`, ['healthy', 'failed host', 'no quorum', 'site']),
    at(
      'healthy',
      `${CLUSTER}/resilience`,
      [click('Select node-3'), click('Select node-2')],
      [click('Table')],
    ),
  ],
  maintenance: [
    ...always(`${CLUSTER}/maintenance`, ['healthy', 'no quorum', 'site']),
    at('healthy', `${CLUSTER}/maintenance`, [click('Select all')], [click('Start')]),
    at('failed host', `${CLUSTER}/maintenance?members=node-2`),
    ...always('/clusters/:maintained/maintenance/:run', ['healthy', 'site']),
    at('site', '/clusters/:maintained/maintenance/:run', [click('Abort')], [CLOSE, click('Skip member')]),
  ],
  incidents: [
    ...always('/incidents'),
    at(
      'resolved',
      '/incidents',
      [click('1 silence')],
      [click('1 channel')],
      [enter('Host or instance', 'node-3')],
      [click('Custom')],
      [click('Add silence')],
      [enter('Start', 'Recurring')],
    ),
    at('site', '/incidents', [click('Acknowledge')], [CLOSE, click('Silence')]),
  ],
  incident: [
    ...always(INCIDENT),
    at('failed host', `${INCIDENT}?at=:before`),
    at('failed host', INCIDENT, [loseConnection(20)]),
    at('resolved', INCIDENT, [click('1 h')], [click('Add note')]),
    { ...at('healthy', '/incidents/0123456789abcdef'), isError: true },
  ],
  wall: [
    ...always('/wall'),
    ...always('/wall/:cluster', ['site']),
    ...['edge-dresden', 'edge-bremen', 'staging'].map((cluster) => at('site', `/wall/${cluster}`)),
    at('site', '/wall?rotate=10s'),
    at('site', '/wall?rotate=10s', [wait(10)]),
    at('failed host', '/wall?scale=9&show=clock'),
    at('failed host', '/wall', [loseConnection(20)]),
    ...always('/help/wall', ONCE),
    at('site', '/help/wall', [
      enter('Cluster', 'staging'),
      enter('Theme', 'Light'),
      click('Dim the screen'),
      click('Clock'),
    ]),
  ],
  settings: [
    ...['', '/clusters', '/access', '/tokens', '/storage', '/audit', '/about'].flatMap((tab) =>
      always(`/settings${tab}`, tab === '' ? ['no quorum', 'site'] : ONCE),
    ),
    at('site', '/settings/clusters?cluster=edge-bremen'),
    at('healthy', '/settings/tokens', [click('New token')], [CLOSE, click('Revoke grafana')]),
    at('healthy', '/settings/audit', [click('Show only this action')], [enter('User', 'bob')]),
  ],
  other: [
    ...always('/help', ONCE),
    ...always('/docs', ONCE),
    ...always('/enrol', ONCE),
    ...always('/login', ONCE, { isLoggedOut: true }),
    ...always('/nowhere', ONCE, { isError: true }),
    ...always(`${CLUSTER}/nowhere`, ONCE, { isError: true }),
    { ...at('site', '/clusters/nowhere'), isError: true },
  ],
};
