/** Filters a cluster's operations and warnings by member. */

import { memberOfWarning } from '~domain/activity/warning.ts';
import type { Operation } from '~wire/operation.ts';
import type { Member } from '~wire/snapshot.ts';
import type { Warning } from '~wire/warning.ts';

const memberPath = (name: string): string => `/1.0/cluster/members/${encodeURIComponent(name)}`;

/** Returns the operations that run on the member or target it. */
export const operationsOn = (operations: readonly Operation[], name: string): Operation[] =>
  operations.filter(({ location, subjects }) => location === name || subjects.includes(memberPath(name)));

/** Returns the warnings that the member raised or that refer to it. */
export const warningsOn = (
  warnings: readonly Warning[],
  members: readonly Member[],
  name: string,
): Warning[] =>
  warnings.filter((warning) => warning.location === name || memberOfWarning(warning, members) === name);
