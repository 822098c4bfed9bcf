import { useViewer } from '../../api/live-context.tsx';
import { Button } from '../../ui/Button.tsx';
import { Icon } from '../../ui/Icon.tsx';
import { Popover } from '../../ui/Popover.tsx';
import { UntrustedText } from '../../ui/UntrustedText.tsx';
import { DisplaySwitches } from './DisplaySwitches.tsx';
import { SessionItems } from './SessionItems.tsx';

/** The theme, the time zone and, if the user is logged in, the session. */
export function UserMenu() {
  const viewer = useViewer();
  return (
    <>
      <Button look="tool" popoverTarget="user-menu" title="Theme, time zone and session">
        <Icon name="user" className="size-3.5" />
        <span className="sr-only">{viewer === null ? 'User menu' : 'User menu, logged in: '}</span>
        {viewer !== null && (
          <UntrustedText text={viewer.name ?? viewer.by} className="one-line max-w-40 max-md:sr-only" />
        )}
        <Icon name="chevron" className="-mr-0.5 size-3.5 text-faint max-md:hidden" />
      </Button>
      <Popover id="user-menu" label="User menu" align="end" className="w-72">
        {viewer !== null && <SessionItems viewer={viewer} />}
        <DisplaySwitches />
      </Popover>
    </>
  );
}
