import { zoneTitle, zoneLabel } from '../lib/zone-labels.ts';
import { THEMES, ZONES, useDisplay } from '../url/display.tsx';
import { Icon } from '../ui/Icon.tsx';

const THEME_NAMES = {
  system: 'System theme',
  light: 'Light theme',
  dark: 'Dark theme',
} as const;

const group = 'flex items-center rounded-sm border border-line p-px text-sm';
const choice =
  'flex h-6 items-center rounded-[2px] px-1.5 text-soft hover:bg-hover hover:text-ink aria-pressed:bg-accent-tint aria-pressed:text-accent';

/** Lets the user choose the time zone and the theme. */
export function DisplaySwitches() {
  const display = useDisplay();
  return (
    <div role="group" aria-label="Display" className="flex items-center gap-2">
      <div className={group}>
        {[...new Set([...ZONES, display.zone])].map((zone) => (
          <button
            key={zone}
            type="button"
            onClick={() => display.choose({ zone })}
            title={zoneTitle(zone)}
            aria-pressed={display.zone === zone}
            className={choice}
          >
            {zoneLabel(zone)}
          </button>
        ))}
        <button type="button" data-shortcut="zones" title="Choose time zone" className={choice}>
          <span aria-hidden="true">…</span>
          <span className="sr-only">Choose time zone</span>
        </button>
      </div>
      <div className={group}>
        {THEMES.map((theme) => (
          <button
            key={theme}
            type="button"
            onClick={() => display.choose({ theme })}
            aria-label={THEME_NAMES[theme]}
            title={THEME_NAMES[theme]}
            aria-pressed={display.theme === theme}
            className={choice}
          >
            <Icon name={theme} className="size-3.5" />
          </button>
        ))}
      </div>
    </div>
  );
}
