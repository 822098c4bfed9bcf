import type { SummaryEntry } from '~wire/review.ts';
import { formatFull } from '../../../lib/instant.ts';
import type { Bounds } from '../../../lib/intervals.ts';
import { CopyButton } from '../../../ui/CopyButton.tsx';
import { useZone } from '../../../url/display.tsx';
import { EXPORT_FORMATS, reviewApiPaths } from '../../../url/review-paths.ts';
import { summaryMarkdown } from './summary-markdown.ts';

type ExportToolsProps = {
  cluster: string;
  name: string;
  lines: readonly SummaryEntry[];
  range: Bounds;
  /** Permalink to this view, with an absolute time range. */
  link: string;
};

const FORMAT_LABELS = { md: 'Markdown', csv: 'CSV', json: 'JSON' } as const;
const button =
  'flex h-6 items-center rounded-sm border border-line bg-surface px-1.5 text-sm text-soft hover:border-edge hover:bg-hover hover:text-ink';

export function ExportTools({ cluster, name, lines, range, link }: ExportToolsProps) {
  const zone = useZone();
  const heading = `${name}, ${formatFull(range.fromMs, zone)} to ${formatFull(range.toMs, zone)}`;
  return (
    <>
      <CopyButton
        label="Copy summary as Markdown"
        caption="Markdown"
        text={summaryMarkdown(heading, lines, link)}
      />
      <CopyButton label="Copy link to this view" caption="Link" text={link} />
      <span className="ml-auto flex items-center gap-2 text-sm text-faint">
        <span id="export-word">Export all as</span>
        <span role="group" aria-labelledby="export-word" className="flex gap-1">
          {EXPORT_FORMATS.map((format) => (
            <a
              key={format}
              href={reviewApiPaths.export(cluster, range, format, zone)}
              download
              className={button}
            >
              {FORMAT_LABELS[format]}
            </a>
          ))}
        </span>
        <button type="button" onClick={() => window.print()} className={button}>
          Print
        </button>
      </span>
    </>
  );
}
