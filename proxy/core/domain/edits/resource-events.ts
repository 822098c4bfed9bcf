/** Decides which events concern the networks and volumes of an instance. An incident's log and its alert both ask here. */

import type { LifecycleEvent } from '#core/wire/event.ts';
import type { Instance } from '#core/wire/instance.ts';
import { decodePathSegment } from '../text/path-segment.ts';

export type ResourceUser = Pick<Instance, 'project' | 'name' | 'networks' | 'volumes'>;

/** Before Incus 7, the event of a custom volume has its project before its name. */
export function usesVolume(instance: ResourceUser, pool: string, type: string, volume: string): boolean {
  const isNamed = (name: string): boolean =>
    [name, `${instance.project}_${name}`, `default_${name}`].includes(volume);
  if (type !== 'custom') return isNamed(instance.name);
  return (instance.volumes ?? []).some(
    (each) => each.startsWith(`${pool}/`) && isNamed(each.slice(pool.length + 1)),
  );
}

/** A project without its own networks uses those of `default`. */
export const usesNetwork = (instance: ResourceUser, network: string, project: string): boolean =>
  (instance.networks ?? []).includes(network) && [instance.project, 'default'].includes(project);

/** Splits a source such as `/1.0/storage-pools/NAME/volumes/TYPE/VOLUME`. */
export function pathOf({
  source,
}: LifecycleEvent): Record<'collection' | 'name' | 'part' | 'type' | 'volume', string> {
  const [, , collection = '', name = '', part = '', type = '', volume = ''] = source
    .split('/')
    .map(decodePathSegment);
  return { collection, name, part, type, volume };
}

export function usesResource(instance: ResourceUser, event: LifecycleEvent): boolean {
  const { collection, name, part, type, volume } = pathOf(event);
  if (collection === 'networks') return usesNetwork(instance, name, event.project ?? 'default');
  return collection === 'storage-pools' && part !== '' && usesVolume(instance, name, type, volume);
}

export const isResourceEdit = ({ action }: LifecycleEvent): boolean =>
  /^network(?:-forward|-load-balancer|-peer)?-(?:created|deleted|renamed|updated)$/.test(action) ||
  /^storage-volume-(?:deleted|renamed|restored|updated)$/.test(action);
