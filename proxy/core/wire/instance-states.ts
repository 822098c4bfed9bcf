/** The part of the instance list that a display link may read. */

import * as z from 'zod/mini';
import { InstancesResponse } from './detail.ts';
import { Instance } from './instance.ts';

const InstanceState = z.pick(Instance, {
  project: true,
  name: true,
  location: true,
  status: true,
  lastKnown: true,
});

export const InstanceStates = z.extend(InstancesResponse, { value: z.nullable(z.array(InstanceState)) });
export type InstanceStates = z.infer<typeof InstanceStates>;
