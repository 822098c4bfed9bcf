import { DisplayList } from '#web/core/components/access/DisplayList.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { ButtonLink } from '#web/ui/Button.tsx';
import { DocLink } from '#web/ui/DocLink.tsx';
import { EmptyState } from '#web/ui/EmptyState.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import type { SectionProps } from './sections.ts';
import { TokensPanel } from './TokensPanel.tsx';

/** Manages the credentials of programs and screens, which cannot log in. */
export function TokensSection({ settings: { access, clusters }, nowMs }: SectionProps) {
  const paths = usePaths();
  if (access.logIn === null)
    return (
      <Panel title="Tokens and displays">
        <EmptyState
          title="Not needed while login is disabled"
          action={
            <>
              <ButtonLink look="primary" to={paths.docs('access')}>
                Set up login
              </ButtonLink>
              <ButtonLink to={paths.wallHelp}>Set up a wall display</ButtonLink>
            </>
          }
        >
          Scripts and wall screens currently need no credentials. With login enabled, scripts use API tokens
          and screens use display links.
        </EmptyState>
      </Panel>
    );
  return (
    <>
      <TokensPanel clusters={clusters} nowMs={nowMs} />
      <Panel
        title="Display links"
        tools={
          <ButtonLink to={paths.wallHelp} className="ml-auto">
            Set up a display
          </ButtonLink>
        }
      >
        <DisplayList
          clusters={clusters}
          empty={
            <EmptyState
              title="No active display links"
              action={<DocLink page="access#displays">About display links</DocLink>}
            >
              A display link lets an unattended screen show the wall without a login.
            </EmptyState>
          }
        />
      </Panel>
    </>
  );
}
