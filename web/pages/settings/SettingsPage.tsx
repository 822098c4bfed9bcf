import { type QueryClient, useQuery } from '@tanstack/react-query';
import type { LoaderFunction } from 'react-router';
import { useNow } from '../../api/live-context.tsx';
import { isOperatorOnlyError, settingsQuery } from '../../api/settings.ts';
import { ReloadNote } from '../../components/ReloadNote.tsx';
import { Timestamp } from '../../components/Timestamp.tsx';
import { StatusShape } from '../../components/StatusShape.tsx';
import { shellQuote } from '../../lib/cli.ts';
import { Prose } from '../../ui/Prose.tsx';
import { usePageTitle } from '../../ui/usePageTitle.ts';
import { AccessPanel } from './AccessPanel.tsx';
import { AlertsHint, AlertsPanel } from './AlertsPanel.tsx';
import { ClustersPanel } from './ClustersPanel.tsx';
import { ProgramPanel } from './ProgramPanel.tsx';
import { HistoryPanel } from './HistoryPanel.tsx';
import { TokensPanel } from './TokensPanel.tsx';
import { concernsOf } from './concerns.ts';

export const loadSettings =
  (queryClient: QueryClient): LoaderFunction =>
  async () => {
    try {
      await queryClient.fetchQuery(settingsQuery());
    } catch (error) {
      // Ignore permission errors here, because the page shows its own message to users who are not operators.
      if (!isOperatorOnlyError(error)) throw error;
    }
    return null;
  };

/** Shows the configuration and its problems, and manages API tokens. */
export function SettingsPage() {
  usePageTitle('Settings');
  const nowMs = useNow('live');
  const { data, error } = useQuery(settingsQuery());
  if (isOperatorOnlyError(error)) return <OperatorRequired />;
  if (data === undefined) return <main aria-busy="true" />;
  const concerns = concernsOf(data);
  const { configFile } = data.program;
  const quotedPath = configFile === null ? '' : shellQuote(configFile);
  const configOption = quotedPath === null ? null : quotedPath === '' ? '' : ` --config ${quotedPath}`;
  return (
    <main className="mx-auto flex w-full max-w-[80rem] flex-col gap-5 px-3 py-5 md:px-6 md:py-7">
      <header className="flex flex-col gap-2">
        <h1 className="text-verdict font-medium text-balance">Settings</h1>
        <p className="text-soft">
          As of <Timestamp atMs={data.nowMs} nowMs={nowMs} />. To change settings, edit the configuration
          file.
        </p>
        {error !== null && (
          <p role="status" className="flex items-baseline gap-2">
            <StatusShape shape="unknown" className="size-3.5 translate-y-0.5" />
            Rollcall is unreachable. This page may be out of date.
          </p>
        )}
        <section aria-label="Problems" className="flex flex-col gap-2">
          {data.reloadProblem && <ReloadNote problem={data.reloadProblem} maxErrors={Infinity} />}
          {concerns.length === 0 && data.reloadProblem === undefined ? (
            <p className="flex items-baseline gap-2">
              <StatusShape shape="online" className="size-3.5 translate-y-0.5" />
              No problems found.
            </p>
          ) : (
            <ul className="flex flex-col gap-1 empty:hidden">
              {concerns.map(({ shape, text }) => (
                <li key={text} className="flex items-baseline gap-2">
                  <StatusShape shape={shape} className="size-3.5 translate-y-0.5" />
                  <bdi className="min-w-0 break-words">{text}</bdi>
                </li>
              ))}
            </ul>
          )}
        </section>
      </header>
      <ClustersPanel clusters={data.clusters} configOption={configOption} nowMs={nowMs} />
      <AlertsPanel />
      {data.access.logIn !== null && <TokensPanel clusters={data.clusters} nowMs={nowMs} />}
      <div className="grid items-start gap-5 xl:grid-cols-2">
        <AccessPanel access={data.access} nowMs={nowMs} />
        <div className="flex min-w-0 flex-col gap-5">
          <HistoryPanel record={data.record} clusters={data.clusters} nowMs={nowMs} />
          <ProgramPanel program={data.program} configOption={configOption} nowMs={nowMs} />
        </div>
      </div>
    </main>
  );
}

function OperatorRequired() {
  return (
    <Prose title="Settings require the operator role">
      <p>You are logged in as a viewer. Viewers can see clusters but not settings.</p>
      <p>
        To get access, ask an operator to change your role under <code>access</code> in{' '}
        <code>rollcall.yaml</code>.
      </p>
      <p>
        <AlertsHint />
      </p>
    </Prose>
  );
}
