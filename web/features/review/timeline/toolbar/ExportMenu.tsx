import { type ReactNode, useState } from 'react';
import { formatDuration } from '~domain/text/duration.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useZone } from '#web/core/url/display.tsx';
import { EXPORT_FORMATS, reviewApiPaths } from '#web/core/url/review-paths.ts';
import type { Bounds } from '#web/lib/time/intervals.ts';
import { Button, ButtonAnchor } from '#web/ui/Button.tsx';
import { Icon } from '#web/ui/Icon.tsx';
import { Popover, closePopover } from '#web/ui/Popover.tsx';
import { CopyMenuItem } from './CopyMenuItem.tsx';

type ExportMenuProps = {
  cluster: string;
  bounds: Bounds;
  selection: Bounds | null;
  /** Permalink to this view, with an absolute time range. */
  link: string;
  nowMs: number;
  /** The entries that print the report and copy the summary, or null until the history has loaded. */
  menuItems: ReactNode;
};

const FORMATS = {
  md: { label: 'Markdown', hint: 'Report' },
  csv: { label: 'CSV', hint: 'Every event' },
  json: { label: 'JSON', hint: 'All data' },
} as const;

/** Exports the selection, or the visible range if there is no selection. */
export function ExportMenu({ cluster, bounds, selection, link, nowMs, menuItems }: ExportMenuProps) {
  const zone = useZone();
  const [isOpen, setOpen] = useState(false);
  const range = selection ?? bounds;
  return (
    <div className="max-sm:ml-auto">
      <Button look="tool" popoverTarget="timeline-export">
        <Icon name="download" className="size-3.5" />
        Export
        <Icon name="chevron" className="size-3" />
      </Button>
      <Popover
        id="timeline-export"
        label="Export"
        align="end"
        onToggle={({ newState }) => setOpen(newState === 'open')}
        className="w-72"
      >
        <p className="mb-1 border-b border-line px-2.5 pt-1 pb-2 text-sm text-soft">
          <strong className="block font-semibold text-ink">
            {selection === null ? 'Visible range' : 'Selection'}, {formatDuration(range.toMs - range.fromMs)}
          </strong>
          {isOpen && (
            <>
              <Timestamp atMs={range.fromMs} nowMs={nowMs} /> to{' '}
              <Timestamp atMs={range.toMs} fromMs={range.fromMs} nowMs={nowMs} />
            </>
          )}
        </p>
        {EXPORT_FORMATS.map((format) => (
          <ButtonAnchor
            key={format}
            look="menu"
            href={reviewApiPaths.export(cluster, range, format, zone)}
            download
            onClick={closePopover}
          >
            Download {FORMATS[format].label}
            <span className="ml-auto text-sm text-soft">{FORMATS[format].hint}</span>
          </ButtonAnchor>
        ))}
        {/* Mounted only while open, so that the summary is computed on demand and "Copied" is reset. */}
        {isOpen && (
          <div className="mt-1 border-t border-line pt-1">
            {menuItems ?? (
              <p className="px-2.5 py-1 text-sm text-soft">
                To print or copy the summary, wait until the history has loaded.
              </p>
            )}
            <CopyMenuItem label="Copy link to this view" text={link} />
          </div>
        )}
      </Popover>
    </div>
  );
}
