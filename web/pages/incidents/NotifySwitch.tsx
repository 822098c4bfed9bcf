import { setNotificationsEnabled, useNotificationState } from '../../components/frame/useNotifications.ts';
import { Checkbox } from '../../ui/Field.tsx';

const UNAVAILABLE_MESSAGES = {
  blocked: 'Browser notifications are blocked for this site. Allow them in your browser settings.',
  impossible: 'Browser notifications require HTTPS or localhost, and are not supported on Android.',
};

/**
 * Toggles browser notifications for incidents. Available to all users, regardless of the configured channels.
 */
export function NotifySwitch() {
  const notifying = useNotificationState();
  if (notifying === 'blocked' || notifying === 'impossible')
    return <p className="text-soft">{UNAVAILABLE_MESSAGES[notifying]}</p>;
  return (
    <Checkbox
      checked={notifying === 'on'}
      onChange={({ target }) => void setNotificationsEnabled(target.checked)}
    >
      Notify me in this browser while Rollcall is open
    </Checkbox>
  );
}
