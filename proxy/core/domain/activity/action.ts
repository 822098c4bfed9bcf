/**
 * Formats operator actions as text, so that the history, the proxy's messages and the UI use the same
 * wording.
 */

import type { Action } from '#core/wire/action.ts';
import type { InstanceOutcomeCounts } from '#core/wire/occurrence.ts';
import { instanceLabel } from '../instances/instance.ts';
import { nameList } from '../problems/phrases.ts';

/** The infinitive, progressive and past form of each verb. */
const VERBS = {
  evacuate: ['evacuate', 'is evacuating', 'evacuated'],
  restore: ['restore', 'is restoring', 'restored'],
  edit: ['edit', 'is editing', 'edited'],
  rename: ['rename', 'is renaming', 'renamed'],
  remove: ['remove', 'is removing', 'removed'],
  add: ['create a join token for', 'is creating a join token for', 'created a join token for'],
  create: ['create', 'is creating', 'created'],
  cancel: ['cancel', 'is canceling', 'canceled'],
  acknowledge: ['acknowledge', 'is acknowledging', 'acknowledged'],
  delete: ['delete', 'is deleting', 'deleted'],
  start: ['start', 'is starting', 'started'],
  stop: ['stop', 'is stopping', 'stopped'],
  restart: ['restart', 'is restarting', 'restarted'],
  freeze: ['freeze', 'is freezing', 'froze'],
  unfreeze: ['unfreeze', 'is unfreezing', 'unfroze'],
  move: ['move', 'is moving', 'moved'],
  run: ['run', 'is running', 'ran'],
} as const satisfies Record<string, readonly [string, string, string]>;
type Verb = keyof typeof VERBS;

/** Splits an action into a verb and its object, such as `evacuate` and `node-3`. */
export function partsOfAction(action: Action): { verb: Verb; what: string } {
  switch (action.kind) {
    case 'evacuate':
    case 'restore':
      return { verb: action.kind, what: action.member };
    case 'move-back':
      return { verb: 'move', what: `instances back to ${action.member}` };
    case 'edit-member':
      return { verb: 'edit', what: action.member };
    case 'rename-member':
      return { verb: 'rename', what: `${action.member} to ${action.to}` };
    case 'remove-member':
      return { verb: 'remove', what: `${action.member}${action.force ? ' by force' : ''}` };
    case 'add-member':
      return { verb: 'add', what: action.member };
    case 'create-group':
      return { verb: 'create', what: `the group ${action.group}` };
    case 'edit-group':
      return { verb: 'edit', what: `the group ${action.group}` };
    case 'remove-group':
      return { verb: 'remove', what: `the group ${action.group}` };
    case 'cancel-operation':
      return { verb: 'cancel', what: 'an operation' };
    case 'acknowledge-warning':
      return { verb: 'acknowledge', what: 'a warning' };
    case 'delete-warning':
      return { verb: 'delete', what: 'a warning' };
    case 'change-instances':
      return { verb: action.change, what: instanceNames(action.instances) };
    case 'move-instances':
      return { verb: 'move', what: `${instanceNames(action.instances)} to ${action.to}` };
  }
}

/** Returns null if the action does not target a member. */
export const memberOfAction = (action: Action): string | null => ('member' in action ? action.member : null);

export function instanceNames(instances: readonly { project: string; name: string }[]): string {
  const labels = instances.map((each) => instanceLabel(each, instances));
  return nameList(labels, { max: 2 });
}

/** An action is stored with its instances only as the text of `partsOfAction`, which names the first few. */
export const listNamedInstances = ({ verb, what }: Pick<DescribedAction, 'verb' | 'what'>): string[] =>
  ['start', 'stop', 'restart', 'freeze', 'unfreeze', 'move'].includes(verb)
    ? what
        .split(/, | and | to .*/)
        .filter((name) => /^\S+$/.test(name))
        .map((name) => name.replace(/^default\//, ''))
    : [];

/** The fields needed to describe a started action. `by` is null for an anonymous user. */
export type DescribedAction = {
  verb: string;
  what: string;
  by: string | null;
  state: 'running' | 'done' | 'failed' | 'unknown';
  instances?: InstanceOutcomeCounts | null;
  aborted?: true;
};

const isVerb = (verb: string): verb is Verb => Object.hasOwn(VERBS, verb);

/** Returns a sentence such as `ana evacuated node-3: 5 instances moved, 2 stopped`. */
export const describeAction = (action: DescribedAction): string =>
  `${action.by ?? 'An operator'} ${describePredicate(action)}`;

/** Returns that sentence without its person. */
export function describePredicate(action: DescribedAction): string {
  const { verb, what, state, aborted } = action;
  const [infinitive, progressive, done] = isVerb(verb) ? VERBS[verb] : [verb, verb, verb];
  if (state === 'running') return `${progressive} ${what}`;
  if (aborted) return `${done} ${what}, which was aborted`;
  const left = describeInstanceOutcomes(action);
  const after = (prefix: string): string => (left === '' ? '' : `${prefix} ${left}`);
  if (state === 'done') return `${done} ${what}${after(':')}`;
  const tried = `tried to ${infinitive} ${what}`;
  if (state === 'failed') return `${tried}, which failed${after(' after')}`;
  return `${tried}, but the result is unknown${after(':')}`;
}

export function describeInstanceOutcomes({ instances, verb }: DescribedAction): string {
  if (!instances) return '';
  const { moved, stopped, started } = instances;
  const parts = [
    { count: moved, word: verb === 'restore' ? 'moved back' : 'moved' },
    { count: stopped, word: 'stopped' },
    { count: started, word: 'started' },
  ].filter(({ count }) => count > 0);
  const noun = parts[0]?.count === 1 ? 'instance' : 'instances';
  return parts.map(({ count, word }, index) => `${count}${index === 0 ? ` ${noun}` : ''} ${word}`).join(', ');
}
