import { THEMES, ZONES, useDisplay, defaultZone } from '#web/core/url/display.tsx';
import { zoneLabel } from '#web/lib/time/zone-labels.ts';
import { Button } from '#web/ui/Button.tsx';
import { Choice } from '#web/ui/Choice.tsx';
import { closePopover } from '#web/ui/Popover.tsx';

const THEME_LABELS = { system: 'System', light: 'Light', dark: 'Dark' } as const;

const ROW = 'flex flex-wrap items-center justify-between gap-x-3 gap-y-1 px-2.5 py-1.5';

/** The entries of the user menu that select the theme and the time zone. */
export function DisplaySwitches() {
  const display = useDisplay();
  const zones = [...new Set([defaultZone(), ...ZONES, display.zone])];
  return (
    <>
      <div className={ROW}>
        Theme
        <Choice
          label="Theme"
          options={THEMES}
          labels={THEME_LABELS}
          selected={display.theme}
          onSelect={(theme) => display.choose({ theme })}
        />
      </div>
      <div className={ROW}>
        Time zone
        <Choice
          label="Time zone"
          options={zones}
          className="max-w-full *:first:truncate *:last:truncate"
          labels={{ ...Object.fromEntries(zones.map((zone) => [zone, zoneLabel(zone)])), local: 'Local' }}
          selected={display.zone}
          onSelect={(zone) => display.choose({ zone })}
        />
      </div>
      {/* `Keyboard` opens the dialog through `data-shortcut`. */}
      <Button look="menu" data-shortcut="zones" onClick={closePopover}>
        Choose time zone…
      </Button>
    </>
  );
}
