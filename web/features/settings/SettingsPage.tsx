import { type QueryClient, useQuery } from '@tanstack/react-query';
import { type LoaderFunction, useMatch } from 'react-router';
import { shellQuote } from '~domain/text/shell.ts';
import type { SettingsResponse } from '~wire/settings.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { isOperatorOnlyError, settingsQuery } from '#web/core/api/settings.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { SETTINGS_SECTIONS, type SettingsSection } from '#web/core/url/settings-paths.ts';
import { ButtonLink } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Tab, Tabs } from '#web/ui/Tabs.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { AboutSection } from './AboutSection.tsx';
import { AccessSection } from './AccessSection.tsx';
import { AuditSection } from './AuditSection.tsx';
import { ClustersSection } from './ClustersSection.tsx';
import { Problems } from './Problems.tsx';
import { SECTION_LABELS, type SectionProps } from './sections.ts';
import { StorageSection } from './StorageSection.tsx';
import { TokensSection } from './TokensSection.tsx';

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

const SECTIONS = {
  clusters: ClustersSection,
  access: AccessSection,
  tokens: TokensSection,
  storage: StorageSection,
  audit: AuditSection,
  about: AboutSection,
} satisfies Record<SettingsSection, (props: SectionProps) => unknown>;

/** A phone shows these, so that the tabs fit in one row. */
const SHORT_LABELS: Partial<Record<SettingsSection, string>> = { tokens: 'Tokens', audit: 'Audit' };

const PAGE = 'mx-auto flex w-full max-w-[80rem] flex-col gap-5 px-3 py-5 md:px-6 md:py-7';

/** Shows the problems of all sections, the tabs and the selected section. */
export function SettingsPage() {
  const segment = useMatch('/settings/:section')?.params.section;
  const section = SETTINGS_SECTIONS.find((name) => name === segment) ?? 'clusters';
  usePageTitle(SECTION_LABELS[section], 'Settings');
  const nowMs = useNow('live');
  const paths = usePaths();
  const { data, error } = useQuery(settingsQuery());
  if (isOperatorOnlyError(error)) return <OperatorRequired />;
  if (data === undefined) return <main aria-busy="true" />;
  const Section = SECTIONS[section];
  return (
    <main className={PAGE}>
      <header className="flex flex-col gap-2">
        <h1 className="text-verdict font-medium">Settings</h1>
        <Problems settings={data} isStale={error !== null} />
      </header>
      <Tabs label="Settings sections">
        {SETTINGS_SECTIONS.map((name) => (
          <Tab key={name} to={paths.settings(name)} isCurrent={name === section}>
            <TabLabel section={name} />
          </Tab>
        ))}
      </Tabs>
      <Section settings={data} configOption={configOptionOf(data)} nowMs={nowMs} />
      <p className="text-sm text-soft">
        As of <Timestamp atMs={data.nowMs} nowMs={nowMs} />. To change settings,{' '}
        <DocLink page="configuration">edit the configuration file</DocLink>.
      </p>
    </main>
  );
}

function TabLabel({ section }: { section: SettingsSection }) {
  const [label, short] = [SECTION_LABELS[section], SHORT_LABELS[section]];
  if (short === undefined) return label;
  return (
    <>
      <span aria-hidden="true" className="sm:hidden">
        {short}
      </span>
      <span className="max-sm:sr-only">{label}</span>
    </>
  );
}

function configOptionOf({ program: { configFile } }: SettingsResponse): string | null {
  if (configFile === null) return '';
  const quotedPath = shellQuote(configFile);
  return quotedPath === null ? null : ` --config ${quotedPath}`;
}

function OperatorRequired() {
  const paths = usePaths();
  return (
    <main className={PAGE}>
      <h1 className="text-verdict font-medium text-balance">Settings require the operator role</h1>
      <div className="rounded-md border border-line bg-surface">
        <EmptyState
          title="You are logged in as a viewer"
          action={
            <>
              <ButtonLink look="primary" to={paths.home}>
                Go to the overview
              </ButtonLink>
              <DocLink page="access#roles">About roles</DocLink>
            </>
          }
        >
          To get access, ask an operator to change your role.
        </EmptyState>
      </div>
    </main>
  );
}
