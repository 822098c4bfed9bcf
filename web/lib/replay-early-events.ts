/** Replays the input that web/fallback/fallback.js captured before the app started. */
import { findReplacement } from './find-replacement.ts';
import { enterValue, isCheckable, isTextField, openPopover, transferFocus } from './operate-control.ts';

/** An event with the state of its control at that time, because React may since have reset or replaced it. */
type EarlyEvent = {
  event: Event;
  /** The control and its ancestors. */
  path: Element[];
  value: string | undefined;
  checked: boolean | undefined;
};

declare global {
  interface Window {
    /** Null once the app handles events itself. */
    pressedEarly?: EarlyEvent[] | null;
  }
}

/** How long an event waits for its control to load. After that, the user no longer expects an effect. */
const MAX_WAIT_MS = 60_000;
const RETRY_INTERVAL_MS = 50;

export async function replayEarlyEvents(): Promise<void> {
  const queue = window.pressedEarly ?? [];
  // The caller is an effect, in which React cannot render synchronously.
  await Promise.resolve();
  // Restore the focus first, because the user may still be typing.
  const focused = queue.findLast(({ event }) => event.type === 'focusin');
  if (focused !== undefined) transferFocus(focused.path[0], findReplacement(focused.path));
  // New input joins the queue until it is empty, so that it does not overtake earlier input.
  let waiting = await drain(queue).finally(() => (window.pressedEarly = null));

  // If hydration timed out, a lazy control is missing until its chunk arrives.
  const { pathname } = location;
  const deadlineMs = performance.now() + MAX_WAIT_MS;
  while (waiting.length > 0) {
    await new Promise((resolve) => setTimeout(resolve, RETRY_INTERVAL_MS));
    if (location.pathname !== pathname || performance.now() > deadlineMs) return;
    waiting = await drain(waiting);
  }
}

/** Replays the events in order, and returns those whose control is not on the page. */
async function drain(queue: EarlyEvent[]): Promise<EarlyEvent[]> {
  const waiting: EarlyEvent[] = [];
  for (let early = queue.shift(); early !== undefined; early = queue.shift()) {
    if (isRedundant(early, queue)) continue;
    const isKey = early.event instanceof KeyboardEvent;
    const control = findReplacement(early.path) ?? (isKey ? document.body : null);
    if (control === null) {
      waiting.push(early);
      continue;
    }
    // Suspend capturing, or the replayed event would be queued again.
    const { pressedEarly = null } = window;
    window.pressedEarly = null;
    replay(early, control);
    window.pressedEarly = pressedEarly;
    // Keys stay in one task, so that they are all buffered before a dialog that one of them opens appears.
    if (isKey) continue;
    // The next handler must see the state that this one set.
    await nextTask();
    // Missing controls may have appeared in the meantime, and their events come first.
    queue.unshift(...waiting.splice(0));
  }
  return waiting;
}

/** Whether the browser has fully handled the event, or a later event overwrites its effect. */
function isRedundant({ event, path: [control] }: EarlyEvent, later: readonly EarlyEvent[]): boolean {
  if (event instanceof KeyboardEvent) return isTextField(control) && !event.ctrlKey && !event.metaKey;
  if (event.type === 'click') {
    // Links work without scripts. Other controls have an input, toggle or submit event.
    if (!(control instanceof HTMLButtonElement)) return true;
    return control.hasAttribute('popovertarget') || (control.type === 'submit' && control.form !== null);
  }
  const sameType = later.filter((other) => other.event.type === event.type);
  if (event.type === 'focusin') return sameType.length > 0;
  return !isCheckable(control) && sameType.some(({ path }) => path[0] === control);
}

function replay(
  { event, path: [original], value = '', checked = false }: EarlyEvent,
  control: Element,
): void {
  if (event instanceof KeyboardEvent) control.dispatchEvent(new KeyboardEvent(event.type, event));
  else if (event.type === 'focusin') transferFocus(original, control);
  else if (event.type === 'input') enterValue(control, value, checked);
  else if (control instanceof HTMLButtonElement) control.click();
  else if (control instanceof HTMLFormElement) control.requestSubmit();
  // Only toggle events remain. An original element has toggled by itself, but React has not been told.
  else if (control === original) control.dispatchEvent(new ToggleEvent(event.type, event));
  else if (original instanceof HTMLDetailsElement) control.toggleAttribute('open', original.open);
  else if (event instanceof ToggleEvent && event.newState === 'open') openPopover(control);
}

/** Unlike a timer, a message is not throttled in a background tab. */
function nextTask(): Promise<unknown> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.addEventListener('message', resolve);
    port1.start();
    port2.postMessage(null);
  }).finally(() => port1.close());
}
