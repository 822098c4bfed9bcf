import { switchNotifications, useNotifying } from '../../components/useNotifications.ts';

const WHY_NOT = {
  blocked: 'Notifications are blocked for this site. Allow them in your browser settings.',
  impossible: 'Browser notifications require HTTPS or localhost, and are not supported on Android.',
};

/**
 * Toggles browser notifications for alerts. Available to all users, regardless of the configured channels.
 */
export function NotifySwitch() {
  const notifying = useNotifying();
  if (notifying === 'blocked' || notifying === 'impossible')
    return <p className="text-soft">{WHY_NOT[notifying]}</p>;
  return (
    <label className="flex items-center gap-2.5">
      <input
        type="checkbox"
        checked={notifying === 'on'}
        onChange={({ target }) => void switchNotifications(target.checked)}
        className="accent-accent"
      />
      Notify me in this browser while Rollcall is open
    </label>
  );
}
