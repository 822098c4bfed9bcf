/** Removes other projects from the input of sentences, so that no kind of problem has to filter its own text. */

import type { InstanceRef } from '#core/wire/instance-problem.ts';
import type { ParamName } from '#core/wire/problem-params.ts';
import type { ProblemRecord } from '#core/wire/problem.ts';
import type { Member } from '#core/wire/snapshot.ts';
import type { UnavailableResource } from '#core/wire/unavailable.ts';
import { UNAWAITED, countOf, instancesIn, namesIn } from '../instances/instance-lists.ts';
import { parseQualifiedName } from '../instances/instance-name.ts';
import { type Situation, situationOf } from './situation.ts';

type Params = ProblemRecord['params'];
type Projects = readonly string[];

/** Texts that say nothing about any instance. All others are withheld, because an error can name one. */
const SHARED_TEXTS: ReadonlySet<string> = new Set<ParamName>([
  'address',
  'beganAs',
  'by',
  'certificate',
  'condition',
  'crashedHost',
  'domain',
  'driver',
  'error',
  'failure',
  'gateway',
  'host',
  'hungPool',
  'id',
  'nextState',
  'notifiedAs',
  'reason',
  'run',
  'status',
  'version',
]);

/** Lists of members, pools and checks. All others are taken to be lists of instances. */
const SHARED_LISTS: ReadonlySet<string> = new Set([
  'checks',
  'healedTo',
  'hidden',
  'outdated',
  'pools',
  'silentHosts',
  'waiting',
]);

const QUALIFIED_NAMES: ReadonlySet<string> = new Set<ParamName>(['queuedBehind', 'topInstance', 'topVolume']);

/** Matches the parameters that count the instances of a list, in total or for one project. */
const LIST_COUNT = /^(?<list>.+?)(?:Count|Omitted\/(?<project>.+))$/;

/** Whether the subject is an instance or a network of another project. */
export const isOfOtherProject = ({ kind, project }: ProblemRecord['subject'], projects: Projects): boolean =>
  (kind === 'instance' || (kind === 'network' && project !== undefined)) &&
  !projects.includes(project ?? 'default');

/** Returns undefined if the parameter is withheld. */
function limitParam(key: string, params: Params, projects: Projects): Params[string] | undefined {
  const value = params[key];
  const isOwn = (name: string): boolean => projects.includes(parseQualifiedName(name).project);
  const { list, project } = LIST_COUNT.exec(key)?.groups ?? {};
  if (SHARED_LISTS.has(list ?? key)) return value;
  if (list === UNAWAITED) return undefined;
  if (list === 'unknown')
    return Math.min(countOf({ params }, list), instancesIn({ params }, 'pending', projects).count);
  if (project !== undefined) return projects.includes(project) ? value : undefined;
  if (list !== undefined) return instancesIn({ params }, list, projects).count;
  if (typeof value === 'string')
    return SHARED_TEXTS.has(key) || (QUALIFIED_NAMES.has(key) && isOwn(value)) ? value : undefined;
  if (!Array.isArray(value)) return value;
  if (key === 'projects') return value.filter((each) => projects.includes(each));
  // `healedOn` has the new member of each instance in `healed`.
  const names = key === 'healedOn' ? namesIn({ params }, 'healed') : value;
  return value.filter((_, index) => names[index] !== undefined && isOwn(names[index]));
}

/** An evacuation or restore can fail at any instance of the member. The errors of a restore name no project. */
function limitWorkError({ name, project = 'default' }: ProblemRecord['subject'], params: Params): Params {
  const { workError, ...rest } = params;
  const isOwn = [`instance "${name}" in project "${project}"`, `instance "${name}":`].some((each) =>
    workError?.includes(each),
  );
  return isOwn ? params : rest;
}

/** Removes what a problem says about the instances of other projects. The caller omits the problems of other projects. */
export function limitProblem<T extends Pick<ProblemRecord, 'subject' | 'params' | 'worst'>>(
  problem: T,
  projects: Projects,
): T {
  const limit = (params: Params): Params =>
    problem.subject.kind === 'instance'
      ? limitWorkError(problem.subject, params)
      : Object.fromEntries(
          Object.keys(params).flatMap((key) => {
            const value = limitParam(key, params, projects);
            return value === undefined ? [] : [[key, value]];
          }),
        );
  const { params, worst } = problem;
  return {
    ...problem,
    params: limit(params),
    ...(worst && { worst: { ...worst, params: limit(worst.params) } }),
  };
}

/** A list that was cut does not tell how many instances the projects have. */
function limitResource(resource: UnavailableResource, projects: Projects): UnavailableResource {
  const { instances } = resource;
  if (instances === null || instances.count > instances.names.length) return { ...resource, instances: null };
  const names = instances.names.filter(({ project }) => projects.includes(project));
  return { ...resource, instances: { count: names.length, names } };
}

const limitMember = ({ maintenance, unavailable, ...member }: Member, projects: Projects): Member => ({
  ...member,
  vitals: { ...member.vitals, instances: null },
  ...(maintenance && { maintenance: { ...maintenance, progress: null, error: null } }),
  ...(unavailable && { unavailable: unavailable.map((each) => limitResource(each, projects)) }),
});

/** The result serves only to word the recorded problems. Detection needs the whole situation. */
export function limitSituation({ snapshot, nowMs, formatTime }: Situation, projects: Projects): Situation {
  const {
    actions: _actions,
    incident: _incident,
    instanceProblems,
    maintenanceRun,
    problems,
    ...rest
  } = snapshot;
  const isOwn = ({ project }: Pick<InstanceRef, 'project'>): boolean => projects.includes(project);
  const limited = {
    ...rest,
    members: rest.members.map((each) => limitMember(each, projects)),
    operations: [],
    warnings: rest.warnings.filter(isOwn),
    ...(instanceProblems && { instanceProblems: instanceProblems.filter(isOwn) }),
    ...(maintenanceRun && { maintenanceRun: { ...maintenanceRun, pause: null } }),
    ...(problems && {
      problems: problems
        .filter(({ subject }) => !isOfOtherProject(subject, projects))
        .map((each) => limitProblem(each, projects)),
    }),
  };
  return situationOf(limited, nowMs, formatTime);
}
