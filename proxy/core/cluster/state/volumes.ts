/** The latest list of custom volumes, and their sizes. */

import { NOT_RUNNING, volumeRefOf } from '#core/domain/resources/sizes.ts';
import type { VolumeFact } from '#core/history/stored/volume.ts';
import type { Inspection } from '#core/wire/inspection.ts';
import type { InstanceUsage } from '#core/wire/instance-usage.ts';
import { sizeFrom } from './instance-sizes.ts';

/** Named by `volumeRefOf`, so that history keeps it like the size of a stopped instance. */
export type VolumeSize = InstanceUsage & { pool: string };

type Listed = { volume: VolumeFact; size?: Inspection['size'] };

/** Both lists stay the same until the next update. */
export type Volumes = {
  /** Null until the volumes have been listed. */
  list(): readonly VolumeFact[] | null;
  sizes(): readonly VolumeSize[];
  update(listed: readonly Listed[]): void;
};

export function createVolumes(): Volumes {
  let list: VolumeFact[] | null = null;
  let sizes: VolumeSize[] = [];
  return {
    list: () => list,
    sizes: () => sizes,
    update(listed) {
      list = listed.map(({ volume }) => volume);
      sizes = listed.flatMap(({ volume, size }) =>
        'name' in volume && typeof size?.bytes === 'number'
          ? {
              ...volume,
              ...volumeRefOf(volume),
              observedAtMs: size.observedAtMs,
              ...NOT_RUNNING,
              ...sizeFrom(size),
            }
          : [],
      );
    },
  };
}
