/** The causes that the gates before and after an evacuation share, so that an override carries over. */

import { isVoter } from '#core/domain/database/roles.ts';
import type { Member } from '#core/wire/snapshot.ts';

export const absenceOf = ({ server_name }: Member): string => `absent ${server_name}`;

export const quorumCauses = (absent: readonly Member[]): string[] => [
  'too few voters',
  ...absent.filter(({ roles }) => isVoter(roles)).map(absenceOf),
];
