import { LANE_SHORTCUTS, SHORTCUTS } from '#web/lib/keys.ts';
import { Keys } from '#web/ui/Keys.tsx';

export const ShortcutList = () => (
  <div className="gap-x-10 md:columns-2">
    {[...SHORTCUTS, LANE_SHORTCUTS].map(({ title, shortcuts }) => (
      <section key={title} aria-label={title} className="break-inside-avoid pb-5">
        <h3 className="pb-1 text-sm text-faint">{title}</h3>
        <dl>
          {shortcuts.map(({ keys, description }) => (
            <div key={keys} className="flex items-center justify-between gap-4 py-1">
              <dt>{description}</dt>
              <dd>
                <Keys keys={keys} />
              </dd>
            </div>
          ))}
        </dl>
      </section>
    ))}
  </div>
);
