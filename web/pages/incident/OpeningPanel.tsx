import { Fragment } from 'react';
import { keepUnits } from '../../lib/keep-units.ts';
import { stripBidiControls } from '../../lib/untrusted-text.ts';
import { CopyButton } from '../../ui/CopyButton.tsx';
import { Panel } from '../../ui/Panel.tsx';
import type { LoadedReview } from './useReview.ts';

/** Shows the opening paragraph of the report. */
export function OpeningPanel({ review: { data, error } }: { review: LoadedReview }) {
  const plain = data?.opening.map(({ lead = '', text }) => lead + text).join(' ');
  const tools = plain !== undefined && (
    <span className="ml-auto">
      <CopyButton label="Copy summary" caption="Copy" text={plain} />
    </span>
  );
  return (
    <Panel title="Summary" tools={tools}>
      <div className="flex flex-col gap-2 px-5 py-4">
        {error !== null && (
          <p role="alert" className="font-semibold">
            The summary could not be {data === undefined ? 'loaded' : 'updated'}: <bdi>{error.message}</bdi>
          </p>
        )}
        {data === undefined && error === null && <p className="min-h-18 text-soft">Loading …</p>}
        {data !== undefined && (
          <p className="max-w-[110ch] leading-relaxed text-pretty wrap-anywhere">
            {data.opening.map(({ lead, text }, index) => (
              <Fragment key={index}>
                {lead !== undefined && <strong className="font-semibold">{stripBidiControls(lead)}</strong>}
                {keepUnits(stripBidiControls(text))}{' '}
              </Fragment>
            ))}
          </p>
        )}
      </div>
    </Panel>
  );
}
