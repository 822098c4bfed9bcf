import { Link } from 'react-router';
import { Panel } from '../../ui/Panel.tsx';
import { usePaths } from '../../url/paths.ts';

/** Bookmarks and runbooks written for older versions lead here for silences and channels. */
export const AlertsPanel = () => (
  <Panel title="Alerts">
    <p className="px-5 py-3 text-soft">
      <AlertsHint />
    </p>
  </Panel>
);

export const AlertsHint = () => (
  <>
    Silences, alert channels and browser notifications are on the{' '}
    <Link to={usePaths().incidents} className="text-accent underline underline-offset-3">
      Incidents
    </Link>{' '}
    page.
  </>
);
