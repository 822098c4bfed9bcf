import { Link } from 'react-router';
import { type ManualPage, manualTitle } from '../../../lib/manual.ts';

type ManualSection = { title: string; pages: readonly (readonly [page: ManualPage, summary: string])[] };

export const MANUAL_SECTIONS: readonly ManualSection[] = [
  {
    title: 'Daily use',
    pages: [
      ['tutorial', 'Follow an outage in the demo'],
      ['dashboard', 'Statuses, quorum and members'],
      ['problems', 'What each status message means'],
      ['runbooks', 'Restart a daemon, or recover from quorum loss'],
      ['instances', 'Which instance problems are reported'],
      ['incidents', 'Acknowledging and silences'],
      ['incident-review', 'From the timeline to a report'],
      ['actions', 'Evacuate, restore and edit members'],
      ['resilience', 'What happens if a member fails'],
      ['maintenance', 'Reboot members one at a time'],
      ['ceph', 'Monitor the health of Ceph'],
      ['wall', 'An unattended status screen'],
      ['glossary', 'Terms on pages and in alerts'],
    ],
  },
  {
    title: 'Setup',
    pages: [
      ['install', 'Packages, containers and upgrades'],
      ['setup', 'One command for cluster, login and alerts'],
      ['enrollment', 'Tokens, certificates and permissions'],
      ['configuration', 'Every option of rollcall.yaml'],
      ['alerts', 'Email, chat and paging channels'],
      ['compatibility', 'Supported LXD and Incus versions'],
    ],
  },
  {
    title: 'Administration',
    pages: [
      ['troubleshooting', 'Common problems and their fixes'],
      ['cli', 'Commands and exit codes'],
      ['history', 'Retention, backup and PostgreSQL'],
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

/** Lists every page of the manual by section. */
export const ManualIndex = () => (
  <div className="grid gap-x-8 gap-y-6 px-5 py-4 sm:grid-cols-2 md:grid-cols-3">
    {MANUAL_SECTIONS.map(({ title, pages }) => (
      <div key={title}>
        <h3 className="mb-2 text-sm font-medium text-soft">{title}</h3>
        <ul className="flex flex-col gap-2">
          {pages.map(([page, summary]) => (
            <li key={page}>
              <Link to={`/docs/${page}`} className="text-accent underline-offset-3 hover:underline">
                {manualTitle(page)}
              </Link>
              <p className="text-sm text-soft">{summary}</p>
            </li>
          ))}
        </ul>
      </div>
    ))}
  </div>
);
