import { type ManualPage, manualTitle } from '#web/lib/manual.ts';
import { ManualLink } from './ManualLink.tsx';

export type ManualEntry = readonly [page: ManualPage, summary: string];

/** In reading order. Each page ends with a link to the next. */
export const GUIDE: readonly ManualEntry[] = [
  ['install', 'Packages, containers and upgrades'],
  ['setup', 'One command for cluster, login and alerts'],
  ['tutorial', 'Follow an outage in the demo'],
  ['dashboard', 'Statuses, quorum and members'],
  ['instances', 'Which instance problems are reported'],
  ['alerts', 'Get notified of failures'],
  ['incidents', 'Messages, planned downtime and silences'],
  ['incident-review', 'From an alert to its cause and a report'],
  ['usage', 'Find the instance behind a slow night or a full pool'],
  ['activity', 'Who did what, and what failed'],
  ['wall', 'An unattended status screen'],
  ['maintenance', 'Reboot members one at a time'],
  ['history', 'Backups, upgrades and retention'],
  ['runbooks', 'Restart a daemon, or recover from quorum loss'],
];

export const REFERENCE: readonly { title: string; pages: readonly ManualEntry[] }[] = [
  {
    title: 'Monitoring',
    pages: [
      ['problems', 'What each status message means'],
      ['actions', 'Evacuate, restore and edit members'],
      ['resilience', 'What happens if a member fails'],
      ['ceph', 'Monitor the health of Ceph'],
      ['glossary', 'Terms on pages and in alerts'],
    ],
  },
  {
    title: 'Settings',
    pages: [
      ['enrollment', 'Tokens, certificates and permissions'],
      ['configuration', 'Every option of rollcall.yaml'],
      ['channels', 'Options of each type, and webhooks'],
      ['compatibility', 'Supported LXD and Incus versions'],
    ],
  },
  {
    title: 'Administration',
    pages: [
      ['troubleshooting', 'Common problems and their fixes'],
      ['cli', 'Commands and exit codes'],
      ['store', 'PostgreSQL, exports and failures'],
      ['scale', 'Several processes on one database'],
      ['performance', 'Load times, memory and CPU'],
    ],
  },
  {
    title: 'Security',
    pages: [
      ['access', 'Accounts, roles and single sign-on'],
      ['reverse-proxy', 'nginx, Caddy and HAProxy'],
      ['security', 'Trust boundaries and their limits'],
    ],
  },
  {
    title: 'Integration',
    pages: [
      ['api', 'JSON routes and the event stream'],
      ['forwarding', 'Read-only access for LXD clients'],
      ['metrics', 'Metrics, alert rules and Grafana'],
    ],
  },
];

/** Lists every page of the manual. */
export const ManualIndex = () => (
  <div className="grid md:grid-cols-3">
    <div className="border-line px-5 py-4 max-md:border-b md:border-r">
      <h3 className="text-lg font-semibold">Guide</h3>
      <p className="mb-4 text-sm text-soft">Read these pages in order.</p>
      <ol className="list-decimal space-y-2 pl-7 marker:text-soft">{GUIDE.map(renderEntry)}</ol>
    </div>
    <div className="px-5 py-4 md:col-span-2">
      <h3 className="text-lg font-semibold">Reference</h3>
      <p className="mb-4 text-sm text-soft">Look up options, formats and limits.</p>
      <div className="gap-x-8 space-y-6 sm:columns-2">
        {REFERENCE.map(({ title, pages }) => (
          <div key={title} className="break-inside-avoid">
            <h4 className="mb-2 text-sm font-medium text-soft">{title}</h4>
            <ul className="space-y-2">{pages.map(renderEntry)}</ul>
          </div>
        ))}
      </div>
    </div>
  </div>
);

const renderEntry = ([page, summary]: ManualEntry) => (
  <li key={page}>
    <ManualLink to={`/docs/${page}`}>{manualTitle(page)}</ManualLink>
    <p className="text-sm text-soft">{summary}</p>
  </li>
);
