/** The pages of the manual that Rollcall serves, and references to them in messages. */

/** Page titles by name. The name is the path in docs/ without `.md` or `/README.md`. */
const TITLES = {
  access: 'Access control',
  actions: 'Actions',
  activity: 'Activity',
  alerts: 'Alerts',
  api: 'HTTP API',
  ceph: 'Ceph',
  channels: 'Alert channels',
  cli: 'Command line',
  compatibility: 'Compatibility',
  configuration: 'Configuration',
  dashboard: 'Dashboard',
  enrollment: 'Adding a cluster',
  forwarding: 'LXD API forwarding',
  glossary: 'Glossary',
  history: 'History',
  'incident-review': 'Reviewing an incident',
  incidents: 'Incidents',
  install: 'Installation',
  instances: 'Instances',
  maintenance: 'Rolling maintenance',
  metrics: 'Prometheus metrics',
  performance: 'Performance',
  problems: 'Problems',
  resilience: 'Resilience',
  'reverse-proxy': 'Reverse proxy',
  runbooks: 'Runbooks',
  scale: 'High availability',
  security: 'Security model',
  setup: 'Setup',
  store: 'History store',
  troubleshooting: 'Troubleshooting',
  tutorial: 'Tutorial',
  usage: 'Resource usage',
  wall: 'Wall display',
} as const;

export type ManualPage = keyof typeof TITLES;

export const isManualPage = (name: string): name is ManualPage => Object.hasOwn(TITLES, name);

export const manualTitle = (page: ManualPage): string => TITLES[page];

/** `target` is a page name with an optional `#anchor`. */
export type MessagePart = string | { target: string; title: string };

/** Splits a message at references such as `docs/actions.md#roles`. Unknown pages and longer paths stay text. */
export function splitReferences(message: string): MessagePart[] {
  const parts: MessagePart[] = [];
  let end = 0;
  for (const match of message.matchAll(/(?<![\w/.-])docs\/([a-z-]+)\.md\b(#[\w-]+)?/g)) {
    const [reference, page = '', anchor = ''] = match;
    if (!isManualPage(page)) continue;
    parts.push(message.slice(end, match.index), { target: page + anchor, title: manualTitle(page) });
    end = match.index + reference.length;
  }
  return [...parts, message.slice(end)];
}

/** Replaces references with page titles, for places that cannot contain a link, such as a tooltip. */
export const withoutReferences = (message: string): string =>
  splitReferences(message)
    .map((part) => (typeof part === 'string' ? part : `Manual: ${part.title}`))
    .join('');
