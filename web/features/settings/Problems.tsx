import type { SettingsResponse } from '~wire/settings.ts';
import { ReloadNote } from '#web/core/components/frame/ReloadNote.tsx';
import { usePaths } from '#web/core/url/paths.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { concernsOf } from './concerns.ts';
import { StatusLine } from './parts.tsx';
import { SECTION_LABELS } from './sections.ts';

/** Lists the problems of the configuration, each with a link to its section. */
export function Problems({ settings, isStale }: { settings: SettingsResponse; isStale: boolean }) {
  const paths = usePaths();
  const concerns = concernsOf(settings);
  const { reloadProblem } = settings;
  return (
    <section aria-label="Problems" className="flex flex-col gap-2">
      {isStale && (
        <div role="status">
          <StatusLine shape="unknown">Rollcall is unreachable. This page may be out of date.</StatusLine>
        </div>
      )}
      {reloadProblem && <ReloadNote problem={reloadProblem} maxErrors={Infinity} />}
      {concerns.length === 0 && reloadProblem === undefined && !isStale && (
        <StatusLine shape="online">No problems found in Rollcall’s configuration.</StatusLine>
      )}
      {concerns.length > 0 && (
        <ul className="flex flex-col gap-1">
          {concerns.map(({ shape, text, section, clusters }) => (
            <li key={text}>
              <StatusLine shape={shape}>
                <bdi>{text}</bdi>{' '}
                <TextLink
                  to={paths.settings(section, clusters[0])}
                  look="inline"
                  className="whitespace-nowrap"
                >
                  Review in {SECTION_LABELS[section]}
                </TextLink>
              </StatusLine>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
