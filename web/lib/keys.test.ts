import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  type ShortcutAction,
  type PendingSequence,
  SEQUENCE_TIMEOUT_MS,
  SHORTCUTS,
  type Keystroke,
  matchKeystroke,
} from './keys.ts';

const ALL = SHORTCUTS.flatMap(({ shortcuts }) => shortcuts);

const stroke = (key: string, change: Partial<Keystroke> = {}): Keystroke => ({
  key,
  command: false,
  typing: false,
  atMs: 0,
  ...change,
});

/** Returns the actions that a series of keystrokes triggers. */
function play(...strokes: Keystroke[]): ShortcutAction[] {
  let begun: PendingSequence = null;
  const actions: ShortcutAction[] = [];
  for (const each of strokes) {
    const step = matchKeystroke(begun, each);
    begun = step.pending;
    if (step.action !== null) actions.push(step.action);
  }
  return actions;
}

/** Converts a shortcut from the table to keystrokes. */
const strokesOf = (keys: string): Keystroke[] =>
  keys
    .split(' ')
    .map((key) => (key.startsWith('Mod+') ? stroke(key.slice(4), { command: true }) : stroke(key)));

describe('the shortcut table', () => {
  it('maps every shortcut to its action', () => {
    for (const { keys, action } of ALL) {
      expect(play(...strokesOf(keys)), keys).toEqual(action === undefined ? [] : [action]);
    }
  });

  it('has no duplicates, and no shortcut is a prefix of another', () => {
    const active = ALL.filter(({ action }) => action !== undefined).map(({ keys }) => keys);
    expect(new Set(active).size).toBe(active.length);
    for (const keys of active)
      expect(
        active.filter((other) => other.startsWith(`${keys} `)),
        keys,
      ).toEqual([]);
  });
});

describe('a key sequence', () => {
  it('must be completed within the timeout', () => {
    expect(play(stroke('g'), stroke('o', { atMs: SEQUENCE_TIMEOUT_MS }))).toEqual(['overview']);
    expect(play(stroke('g'), stroke('o', { atMs: SEQUENCE_TIMEOUT_MS + 1 }))).toEqual([]);
  });

  it('handles a non-matching key as a new keystroke', () => {
    expect(play(stroke('g'), stroke('j'))).toEqual(['row-down']);
    expect(play(stroke('g'), stroke('x'), stroke('o'))).toEqual([]);
    expect(play(stroke('g'), stroke('g'), stroke('o'))).toEqual(['overview']);
    expect(play(stroke('g'), stroke('Escape'), stroke('o'))).toEqual([]);
  });

  it('resets after a match', () => {
    expect(play(stroke('g'), stroke('o'), stroke('o'))).toEqual(['overview']);
  });
});

describe('a focused text field', () => {
  it('suppresses shortcuts, including the end of a sequence', async () => {
    await fc.assert(
      fc.property(fc.constantFrom(...ALL), ({ keys }) => {
        if (keys.startsWith('Mod+')) return;
        expect(play(...strokesOf(keys).map((each) => ({ ...each, typing: true })))).toEqual([]);
      }),
    );
    expect(play(stroke('g'), stroke('o', { typing: true }))).toEqual([]);
  });

  it('still allows the palette shortcut', () => {
    expect(play(stroke('k', { command: true, typing: true }))).toEqual(['palette']);
  });
});

it('leaves other Ctrl and Cmd combinations to the browser', () => {
  for (const key of ['j', 'g', '/', 'Home', ']', 'w']) {
    expect(play(stroke(key, { command: true })), key).toEqual([]);
  }
});

it('matches letters regardless of Caps Lock', () => {
  expect(play(stroke('G'), stroke('T'))).toEqual(['timeline']);
});

it('keeps only a sequence prefix as pending state', async () => {
  const strokes = fc.record({
    key: fc.oneof(fc.constantFrom(...ALL.flatMap(({ keys }) => keys.split(' '))), fc.string()),
    command: fc.boolean(),
    typing: fc.boolean(),
    atMs: fc.nat(),
  });
  await fc.assert(
    fc.property(fc.array(strokes), (row) => {
      let pending: PendingSequence = null;
      for (const each of row) ({ pending } = matchKeystroke(pending, each));
      expect([undefined, 'g']).toContain(pending?.keys);
    }),
  );
});
