import { instanceLabel } from '#core/domain/instances/instance.ts';
import { planned } from '#core/domain/placement/instance.ts';
import { identifiesMicroCloud } from '#core/domain/server-behavior.ts';
import type { Action } from '#core/wire/action.ts';
import {
  type Context,
  type Effect,
  type Findings,
  findMember,
  listNames,
  loss,
  noSuchMember,
  plain,
  visibilityEffects,
  warning,
} from './findings.ts';
import { removalQuorum } from './quorum.ts';

export function previewRemoval(
  { member: name, force }: Extract<Action, { kind: 'remove-member' }>,
  context: Context,
): Findings {
  const { snapshot, state, volumes } = context;
  const member = findMember(context, name);
  if (member === undefined) return noSuchMember(name);
  if (snapshot.members.length === 1) return { refusal: `${name} is the only member.` };
  const instances = state.instances.filter(({ location }) => location === name);
  if (!force) {
    if (instances.length > 0) {
      const names = listNames(instances.map((instance) => instanceLabel(instance, state.instances)));
      return { refusal: `${name} still has instances: ${names}. Move or delete them first.` };
    }
    if (volumes !== null && volumes.length > 0)
      return {
        refusal: `${name} still has custom volumes: ${listNames(volumes)}. Move or delete them first.`,
      };
    if (member.status === 'Offline')
      return { refusal: `${name} is offline, so it can only be removed by force.` };
  }

  const effects = [
    loss('removal', `${name} leaves the cluster. It can only rejoin as an empty server.`),
    ...microCloudEffects(name, context),
  ];
  if (force) {
    if (member.status === 'Online')
      effects.push(
        loss('forced', `${name} is online. A forced removal does not reset it, so it must be reinstalled.`),
      );
    if (volumes === null)
      effects.push(loss('volumes', `The custom volumes could not be read. Any on ${name} are lost.`));
    else if (volumes.length > 0)
      effects.push(
        loss(
          volumes.map((volume) => `volume ${volume}`),
          `These custom volumes are lost: ${listNames(volumes)}.`,
        ),
      );
    effects.push(...visibilityEffects(context));
  }
  const reason = 'A forced removal deletes the instances of the member from the cluster database.';
  return {
    effects: [...effects, ...removalQuorum(member, context)],
    plan: {
      instances: instances.map((instance) => planned(instance, 'deleted', reason)),
      crashes: [],
      failure: null,
      memoryShortfalls: [],
      limits: [],
    },
  };
}

function microCloudEffects(name: string, { server: { product, version, isMicroCloud } }: Context): Effect[] {
  const advice = `use "microcloud remove" instead. Rollcall does not remove ${name} from MicroCloud, MicroCeph or MicroOVN.`;
  if (isMicroCloud) return [warning('microcloud', `This cluster is a MicroCloud, so ${advice}`)];
  if (product !== 'lxd' || identifiesMicroCloud({ product, serverVersion: version })) return [];
  return [plain(`If this is a MicroCloud, ${advice}`)];
}
