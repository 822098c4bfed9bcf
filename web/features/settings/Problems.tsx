import { Link } from 'react-router';
import type { SettingsResponse } from '~wire/settings.ts';
import { ReloadNote } from '../../core/components/frame/ReloadNote.tsx';
import { settingsPath } from '../../core/url/settings-paths.ts';
import { useKeepAt } from '../../lib/time/useKeepAt.ts';
import { concernsOf } from './concerns.ts';
import { StatusLine } from './parts.tsx';
import { SECTION_LABELS } from './sections.ts';

/** Lists the problems of the configuration, each with a link to its section. */
export function Problems({ settings, isStale }: { settings: SettingsResponse; isStale: boolean }) {
  const keepAt = useKeepAt();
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
                <Link
                  to={keepAt(settingsPath(section, clusters[0]))}
                  className="whitespace-nowrap text-accent underline underline-offset-3"
                >
                  Review in {SECTION_LABELS[section]}
                </Link>
              </StatusLine>
            </li>
          ))}
        </ul>
      )}
    </section>
  );
}
