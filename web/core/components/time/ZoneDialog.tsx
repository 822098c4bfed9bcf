import { Autocomplete } from '@base-ui/react/autocomplete';
import { useMemo, useState } from 'react';
import { type RankTarget, rankOf, toRankTarget } from '~domain/activity/rank.ts';
import { useNow } from '#web/core/api/live-context.tsx';
import { ZONES, useDisplay } from '#web/core/url/display.tsx';
import { type Zone, formatClock, zoneName } from '#web/lib/time/instant.ts';
import { Icon } from '#web/ui/Icon.tsx';
import { Modal, ModalClose } from '#web/ui/Modal.tsx';

type ZoneOption = { zone: Zone; name: string; target: RankTarget };

const MAX_RESULTS = 40;

const NAMES: Readonly<Record<Zone, string>> = { utc: 'UTC', local: 'Local time' };

/** A searchable time zone picker. `initialQuery` is the text typed while the dialog was loading. */
export function ZoneDialog({ initialQuery, onClose }: { initialQuery: string; onClose(): void }) {
  const display = useDisplay();
  const nowMs = useNow();
  const [typed, setTyped] = useState(initialQuery);
  const all = useMemo(() => allZones(), []);
  const matches = find(typed, all);
  const choose = (zone: Zone): void => {
    display.choose({ zone });
    onClose();
  };
  return (
    <Modal label="Choose time zone" hideHeader onClose={onClose}>
      <Autocomplete.Root
        open
        inline
        items={matches}
        filter={null}
        itemToStringValue={({ name }: ZoneOption) => name}
        value={typed}
        onValueChange={(text, { reason }) => reason !== 'item-press' && setTyped(text)}
        autoHighlight="always"
        keepHighlight
      >
        <div className="flex items-center gap-3 border-b border-line px-4">
          <Icon name="clock" className="text-faint" />
          <Autocomplete.Input
            autoFocus
            aria-label="Find a time zone"
            placeholder="Find a time zone, such as Berlin"
            spellCheck={false}
            className="h-12 min-w-0 flex-1 bg-transparent text-lg outline-none placeholder:text-faint"
          />
          <ModalClose />
        </div>
        <Autocomplete.List
          aria-label="Time zones"
          className="min-h-0 overflow-y-auto overscroll-contain py-1.5 data-empty:hidden"
        >
          {(option: ZoneOption) => (
            <Autocomplete.Item
              key={option.zone}
              value={option}
              onClick={() => choose(option.zone)}
              className="mx-1.5 flex h-9 items-center gap-3 rounded-sm px-2.5 data-highlighted:bg-accent-tint data-highlighted:inset-shadow-[2px_0_var(--color-accent)]"
            >
              <span className="flex w-4 shrink-0 justify-center text-accent">
                {option.zone === display.zone && <Icon name="check" className="size-3.5" />}
              </span>
              <span className="one-line min-w-0">{option.name}</span>
              <span className="ml-auto text-sm whitespace-nowrap text-faint">
                {formatClock(nowMs, option.zone)} {zoneName(nowMs, option.zone)}
              </span>
            </Autocomplete.Item>
          )}
        </Autocomplete.List>
        <Autocomplete.Status className="px-4 text-sm text-faint empty:hidden not-empty:py-2.5">
          {matches.length === 0 && 'No matching time zone.'}
        </Autocomplete.Status>
      </Autocomplete.Root>
    </Modal>
  );
}

const allZones = (): ZoneOption[] =>
  [...ZONES, ...Intl.supportedValuesOf('timeZone').filter((zone) => zone !== 'UTC')].map((zone) => {
    const name = NAMES[zone] ?? zone.replaceAll('_', ' ');
    return { zone, name, target: toRankTarget(name.replaceAll('/', ' '), zone) };
  });

function find(typed: string, all: readonly ZoneOption[]): ZoneOption[] {
  const ranked = all.flatMap((option) => {
    const rank = rankOf(typed, option.target);
    return rank === null ? [] : [{ known: option, rank }];
  });
  return ranked
    .toSorted((a, b) => a.rank - b.rank)
    .slice(0, MAX_RESULTS)
    .map(({ known: option }) => option);
}
