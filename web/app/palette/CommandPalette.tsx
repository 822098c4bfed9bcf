import { Autocomplete } from '@base-ui/react/autocomplete';
import { useState } from 'react';
import { useReadClock } from '#web/core/api/live-context.tsx';
import { logOut } from '#web/core/api/login.ts';
import { usePageCluster } from '#web/core/components/incidents/useIncidentCluster.ts';
import { useTerms } from '#web/core/components/useTerms.ts';
import { useDisplay } from '#web/core/url/display.tsx';
import { permalinkAt } from '#web/core/url/permalink.ts';
import { LazyActionDialog } from '#web/features/actions/LazyActionDialog.tsx';
import type { Offer } from '#web/features/actions/offers.ts';
import { copyText } from '#web/lib/clipboard.ts';
import { Icon } from '#web/ui/Icon.tsx';
import { Keys } from '#web/ui/Keys.tsx';
import { Modal, ModalClose } from '#web/ui/Modal.tsx';
import {
  type PaletteCommand,
  type PaletteEntry,
  type ShortcutCommand,
  type PaletteResults,
  find,
} from './entries.ts';
import { PaletteItem } from './PaletteItem.tsx';
import { useEntries } from './useEntries.ts';

/** `initialQuery` is the text typed while the palette was loading. */
type CommandPaletteProps = {
  initialQuery: string;
  onClose(): void;
  onCommand(command: ShortcutCommand): void;
};

/** Searches members, instances, clusters, pages and commands. */
export function CommandPalette({ initialQuery, onClose, onCommand }: CommandPaletteProps) {
  const [typed, setTyped] = useState(initialQuery);
  const [message, setMessage] = useState('');
  const [offer, setOffer] = useState<Offer | null>(null);
  const { index, search } = useEntries(typed);
  const act = useRunCommand(onClose, onCommand, setMessage, setOffer);
  const terms = useTerms();
  // The pages of the whole site call members and standalone servers alike.
  const member = usePageCluster() === '' ? 'server' : terms.member;
  const results = find(typed, index);
  if (offer !== null) return <LazyActionDialog offer={offer} onClose={onClose} />;
  return (
    <Modal label="Find" hideHeader onClose={onClose}>
      <Autocomplete.Root
        open
        inline
        items={results.groups}
        filter={null}
        itemToStringValue={(entry: PaletteEntry) => entry.name}
        value={typed}
        // Selecting an entry must not copy its name into the input.
        onValueChange={(text, { reason }) => reason !== 'item-press' && setTyped(text)}
        autoHighlight="always"
        keepHighlight
      >
        <div className="flex items-center gap-3 border-b border-line px-4">
          <Icon name="search" className="text-faint" />
          <Autocomplete.Input
            autoFocus
            aria-label={`Find a ${member}, instance, page or action`}
            placeholder={`Find a ${member}, instance or page`}
            spellCheck={false}
            className="h-12 min-w-0 flex-1 bg-transparent text-lg outline-none placeholder:text-faint"
          />
          <ModalClose />
        </div>
        <Autocomplete.List
          aria-label="Results"
          className="min-h-0 overflow-y-auto overscroll-contain py-1.5 data-empty:hidden"
        >
          {(group: PaletteResults['groups'][number]) => (
            <Autocomplete.Group key={group.value} items={group.items}>
              <Autocomplete.GroupLabel className="px-4 pt-2 pb-1 text-sm text-faint">
                {group.value}
              </Autocomplete.GroupLabel>
              <Autocomplete.Collection>
                {(entry: PaletteEntry) => (
                  <PaletteItem key={entry.id} entry={entry} onNavigate={onClose} onCommand={act} />
                )}
              </Autocomplete.Collection>
            </Autocomplete.Group>
          )}
        </Autocomplete.List>
        <div className="-mt-px flex min-h-9 max-sm:min-h-2 items-center gap-4 border-t border-line px-4 text-sm text-faint">
          <Autocomplete.Status className="min-w-0 flex-1">
            {message === '' ? searchStatus(results, search) : message}
          </Autocomplete.Status>
          <span className="flex items-center gap-1.5 max-sm:hidden">
            <Keys keys="Enter" /> opens
          </span>
          <span className="flex items-center gap-1.5 max-sm:hidden">
            <Keys keys="Escape" /> closes
          </span>
        </div>
      </Autocomplete.Root>
    </Modal>
  );
}

function searchStatus(
  { groups, hidden }: PaletteResults,
  { state, more, lacksHistory }: ReturnType<typeof useEntries>['search'],
): string {
  const sentences: string[] = [];
  if (groups.length === 0) sentences.push(state === 'under way' ? 'Searching …' : 'No results.');
  if (hidden + more > 0)
    sentences.push(`${(hidden + more).toLocaleString('en')} more. Keep typing to narrow the results.`);
  if (state === 'failed') sentences.push('Other clusters could not be searched.');
  if (lacksHistory) sentences.push('Deleted instances could not be searched.');
  return sentences.join(' ');
}

/** Returns the handler for entries that run a command instead of navigating. */
function useRunCommand(
  onClose: () => void,
  onCommand: (command: ShortcutCommand) => void,
  showMessage: (outcome: string) => void,
  offer: (offer: Offer) => void,
) {
  const { choose } = useDisplay();
  const readClock = useReadClock();
  return (command: PaletteCommand): void => {
    if (command === 'copy-link' || command === 'copy-link-to-now') {
      void copyText(command === 'copy-link' ? location.href : permalinkAt(readClock())).then((copied) =>
        showMessage(copied ? 'Copied' : 'The browser blocked clipboard access.'),
      );
    } else if (command === 'log-out' || command === 'log-out-everywhere') {
      logOut(command === 'log-out' ? 'here' : 'everywhere').catch((error: unknown) =>
        showMessage(error instanceof Error ? error.message : String(error)),
      );
    } else if (typeof command === 'string') {
      onClose();
      onCommand(command);
    } else if ('offer' in command) {
      offer(command.offer);
    } else {
      choose(command);
      onClose();
    }
  };
}
