import { KINDS } from '~domain/problems/registry.ts';
import type { LabelOf } from './lane-states.ts';

export const kindLabel: LabelOf = ({ code }) =>
  KINDS[code].label.replace(/^./, (first) => first.toUpperCase());
