/** Records the start and end of instance problems as changes, and reads them back. */
import type { Change } from '../wire/change.ts';
import { type InstanceProblem, InstanceProblemKind, type InstanceRef } from '../wire/instance-problem.ts';
import type { ClusterSnapshot } from '../wire/snapshot.ts';
import { instanceId, instanceLabel } from './instance.ts';

/** These labels are stored in history and parsed again, so they must not change. */
const LABELS: Readonly<Record<InstanceProblemKind, string>> = {
  stopped: 'stopped',
  'not-restarted': 'not restarted',
  error: 'in Error',
  'restart-loop': 'restart loop',
};
const UNWATCHED = ' (not watched)';

export type ProblemState = Pick<InstanceProblem, 'kind' | 'watched'>;

const labelOf = (state: ProblemState | undefined): string | null =>
  state === undefined ? null : LABELS[state.kind] + (state.watched ? '' : UNWATCHED);

function stateOf(label: string | null): ProblemState | null {
  const kind = InstanceProblemKind.options.find((each) => label?.replace(UNWATCHED, '') === LABELS[each]);
  return kind === undefined ? null : { kind, watched: label === LABELS[kind] };
}

/** Returns one change for each problem that started, ended or changed its kind. `note` is `PROJECT/NAME`. */
export function diffInstanceProblems(before: ClusterSnapshot, after: ClusterSnapshot): Change[] {
  if (before.instanceProblems === after.instanceProblems) return [];
  const [old, current] = [byId(before), byId(after)];
  return [...new Map([...old, ...current])].flatMap(([id, { member }]): Change[] => {
    const [was, is] = [old.get(id), current.get(id)];
    if (labelOf(was) === labelOf(is)) return [];
    return [
      {
        atMs: after.observedAtMs,
        kind: 'instance-problem',
        member,
        before: labelOf(was),
        after: labelOf(is),
        note: id,
        sinceMs: was === undefined ? (is?.lastRunningAtMs ?? null) : null,
      },
    ];
  });
}

const byId = ({ instanceProblems = [] }: ClusterSnapshot): Map<string, InstanceProblem> =>
  new Map(instanceProblems.map((problem) => [instanceId(problem), problem]));

/** `before` is null if the problem started, and `after` is null if it ended. */
export type ProblemChange = InstanceRef & { before: ProblemState | null; after: ProblemState | null };

/** Returns null for a change of another kind. */
export function parseProblemChange({ kind, before, after, note }: Change): ProblemChange | null {
  if (kind !== 'instance-problem' || note === null) return null;
  const slash = note.lastIndexOf('/');
  const instance = { project: note.slice(0, slash), name: note.slice(slash + 1) };
  return { ...instance, before: stateOf(before), after: stateOf(after) };
}

const STARTED: Readonly<Record<InstanceProblemKind, string>> = {
  stopped: 'stopped without a request',
  'not-restarted': 'did not come back after its member restarted',
  error: 'is in Error',
  'restart-loop': 'restarts in a loop',
};

/** Returns a phrase such as `db-1 stopped without a request`, or null for a change of another kind. */
export function describeProblemChange(change: Change): string | null {
  const parsed = parseProblemChange(change);
  if (parsed === null) return null;
  const { before, after } = parsed;
  const name = instanceLabel(parsed);
  if (after === null) return `${name}: problem ended (was ${change.before ?? 'unknown'})`;
  if (before?.kind === after.kind) return `${name} is ${after.watched ? 'now' : 'no longer'} watched`;
  const isUnobserved = after.kind === 'stopped' && change.sinceMs !== null;
  const phrase = isUnobserved ? 'stopped, and no request was observed' : STARTED[after.kind];
  return `${name} ${phrase}${after.watched ? '' : UNWATCHED}`;
}
