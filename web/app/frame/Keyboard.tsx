import { type ReactNode, use, useEffect, useEffectEvent, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { useNavigate, useSearchParams } from 'react-router';
import { preloadIcons } from '#web/core/components/frame/useLevelIcon.ts';
import { useNavItems } from '#web/core/components/frame/useNavItems.ts';
import { useNotifications } from '#web/core/components/frame/useNotifications.ts';
import { withAt } from '#web/core/url/at.tsx';
import { pagePath } from '#web/core/url/base-path.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { type ShortcutAction, type PendingSequence, matchKeystroke } from '#web/lib/keys.ts';
import { KeptAtContext } from '#web/lib/time/kept-at.ts';
import { urlOf } from '#web/lib/url.ts';
import { stepRow } from '#web/ui/row-focus.ts';
import { Loading, Toast } from '#web/ui/Toast.tsx';

type DialogName = 'palette' | 'help' | 'moment' | 'zones';
/** `which` is null while a loading or error notice is shown instead of a dialog. */
type OpenDialog = { which: DialogName | null; element: ReactNode };

/** The shortcuts that also have a button in the header. */
const BUTTONS = ['palette', 'moment', 'zones'] as const;
const FIELDS = 'input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable]';
/** Dialogs and popovers handle their own key events. */
const OVERLAYS = 'dialog, [role=dialog], [popover]';
const LOAD_ERROR = 'Failed to load: Rollcall is unreachable. Reload the page when it is back online.';
const NOTICE_DURATION_MS = 8000;

/**
 * Handles the global keyboard shortcuts and lazy-loads their dialogs. It first replays the events in
 * `pressed`, which occurred while this module was loading, and calls `onRead` once its listeners are
 * attached.
 */
export function Keyboard({ pressed, onRead }: { pressed: readonly Event[]; onRead(): void }) {
  const navigate = useNavigate();
  const paths = usePaths();
  const { clusterItems } = useNavItems();
  const [params] = useSearchParams();
  const at = use(KeptAtContext);
  const [dialog, setDialog] = useState<OpenDialog | null>(null);
  // Buffers text typed while a dialog is loading. Null if no dialog is loading.
  const pendingDialog = useRef<{ typed: string } | null>(null);

  const close = (): void => setDialog(null);
  const open = (which: DialogName): void => {
    const request = { typed: pendingDialog.current?.typed ?? '' };
    const load = async (): Promise<() => ReactNode> => {
      if (which === 'palette') {
        const { CommandPalette } = await import('../palette/CommandPalette.tsx');
        return () => <CommandPalette initialQuery={request.typed} onClose={close} onCommand={runShortcut} />;
      }
      if (which === 'moment') {
        const { GoToTimeDialog } = await import('#web/core/components/moment/GoToTimeDialog.tsx');
        return () => <GoToTimeDialog onClose={close} />;
      }
      if (which === 'zones') {
        const { ZoneDialog } = await import('#web/core/components/time/ZoneDialog.tsx');
        return () => <ZoneDialog initialQuery={request.typed} onClose={close} />;
      }
      const { ShortcutsHelp } = await import('#web/core/components/keyboard/ShortcutsHelp.tsx');
      return () => <ShortcutsHelp onClose={close} />;
    };
    const onLoaded = (shown: () => ReactNode): void => {
      // The user has since canceled or requested another dialog.
      if (pendingDialog.current !== request) return;
      pendingDialog.current = null;
      // Render synchronously, so that the next keystroke reaches the dialog's input.
      flushSync(() => setDialog({ which, element: shown() }));
    };
    const onLoadError = (): void => {
      pendingDialog.current = null;
      const note: OpenDialog = { which: null, element: <Toast kind="error">{LOAD_ERROR}</Toast> };
      setDialog(note);
      setTimeout(() => setDialog((current) => (current === note ? null : current)), NOTICE_DURATION_MS);
    };
    pendingDialog.current = request;
    setDialog({ which: null, element: <Loading /> });
    load().then(onLoaded, onLoadError);
  };

  /** Buffers a keystroke for the dialog that is loading. Returns false if the key was not consumed. */
  const bufferKey = ({ key }: KeyboardEvent): boolean => {
    const request = pendingDialog.current;
    if (request === null || !(key.length === 1 || /^(Backspace|Enter|Escape)$/.test(key))) return false;
    if (key.length === 1) request.typed += key;
    if (key === 'Backspace') request.typed = request.typed.slice(0, -1);
    if (key === 'Escape') {
      pendingDialog.current = null;
      close();
    }
    return true;
  };

  const go = (path: string): true => {
    // Navigating to the current URL must not add a history entry.
    void navigate(path, { replace: path === pagePath() + location.search });
    return true;
  };

  /** Returns false if the shortcut does not apply to this page, so that the browser handles the key. */
  const runShortcut = (action: ShortcutAction): boolean => {
    switch (action) {
      case 'moment':
        // The wall always shows live data.
        if (pagePath().startsWith('/wall')) return false;
        if (focusField('moment')) return true;
        open('moment');
        return true;
      case 'live':
        return at !== 'live' && go(urlOf(pagePath(), withAt(params, 'live')));
      case 'palette':
      case 'help':
      case 'zones':
        if (dialog?.which === action) close();
        else open(action);
        return true;
      case 'clusters':
        return go(paths.home);
      case 'overview':
      case 'timeline':
      case 'instances':
      case 'usage':
      case 'activity':
      case 'resilience':
      case 'wall': {
        const place = clusterItems.find(({ name }) => name === action);
        return place !== undefined && go(place.to);
      }
      case 'full-screen':
        // Full screen is only available on the wall.
        return pagePath().startsWith('/wall') && toggleFullScreen();
      case 'previous':
        return clickLink('a[rel=prev]');
      case 'next':
        return clickLink('a[rel=next]');
      case 'filter':
        return focusField('filter');
      case 'row-down':
        return stepRow('down');
      case 'row-up':
        return stepRow('up');
      case 'row-first':
        return stepRow('first');
      case 'row-last':
        return stepRow('last');
    }
  };
  const act = useEffectEvent(runShortcut);
  const tryBufferKey = useEffectEvent(bufferKey);

  // Icon preloading and notifications are not urgent, so they start in this lazy-loaded component.
  useEffect(preloadIcons, []);
  useNotifications();

  useEffect(() => {
    let begun: PendingSequence = null;
    const read = (event: KeyboardEvent): void => {
      const target = event.target instanceof Element ? event.target : document.body;
      const altGraph = event.getModifierState('AltGraph');
      const command = (event.ctrlKey || event.metaKey) && !altGraph;
      const shouldIgnore =
        event.isComposing ||
        (event.altKey && !altGraph) ||
        (command && event.shiftKey) ||
        (!command && target.closest(OVERLAYS) !== null);
      if (shouldIgnore) return;
      if (!command && tryBufferKey(event)) return event.preventDefault();
      const typing = target.closest(FIELDS) !== null;
      const step = matchKeystroke(begun, { key: event.key, command, typing, atMs: event.timeStamp });
      begun = step.pending;
      if (step.action !== null && act(step.action)) event.preventDefault();
    };
    const readNew = (event: KeyboardEvent): void => {
      if (!event.defaultPrevented) read(event);
    };
    const readClick = ({ target }: Event): void => {
      const button = target instanceof Element ? target.closest<HTMLElement>('button[data-shortcut]') : null;
      const wanted = BUTTONS.find((action) => action === button?.dataset['shortcut']);
      if (wanted !== undefined) act(wanted);
    };
    document.addEventListener('keydown', readNew);
    document.addEventListener('click', readClick);
    for (const event of pressed) {
      if (event instanceof KeyboardEvent) read(event);
      else readClick(event);
    }
    onRead();
    return () => {
      document.removeEventListener('keydown', readNew);
      document.removeEventListener('click', readClick);
    };
  }, [pressed, onRead]);

  return dialog?.element;
}

/** Clicks the link that matches `selector`. Returns false if there is none. */
function clickLink(selector: string): boolean {
  const link = document.querySelector<HTMLElement>(selector);
  link?.click();
  return link !== null;
}

/** Returns false if the browser does not support full screen. */
function toggleFullScreen(): boolean {
  if (!document.fullscreenEnabled) return false;
  if (document.fullscreenElement === null) void document.documentElement.requestFullscreen().catch(() => {});
  else void document.exitFullscreen().catch(() => {});
  return true;
}

function focusField(name: 'filter' | 'moment'): boolean {
  const field = document.querySelector<HTMLInputElement>(`input[data-shortcut="${name}"]`);
  field?.focus();
  field?.select();
  return field !== null;
}
