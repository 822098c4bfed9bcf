import type { DatabaseWaitResult } from './database.ts';
import { failure } from './envelope.ts';
import type { SimResponse } from './envelope.ts';
import type { Member } from './member.ts';
import type { Client } from './trust.ts';
import type { SimulatedVersion } from './versions.ts';
import type { World } from './world.ts';

type DatabaseError = Extract<DatabaseWaitResult, { ok: false }>['error'];

export function databaseFailure(error: DatabaseError, { databaseName }: SimulatedVersion): SimResponse {
  switch (error) {
    case 'no-leader':
      return failure(
        503,
        `Failed to begin transaction: failed to create ${databaseName} connection: ` +
          `no available ${databaseName} leader server found`,
      );
    case 'deadline':
      return failure(500, 'context deadline exceeded');
    case 'transaction-deadline':
      return failure(500, 'Failed to begin transaction: context deadline exceeded');
  }
}

/**
 * Simulates server versions that look up each trusted client in the database, which makes every request wait
 * for the database. Returns an error response if that wait times out.
 */
export async function lookUpFailure(
  { trust }: Client,
  world: World,
  from?: Member,
): Promise<SimResponse | undefined> {
  if (!world.version.looksUpClients || trust === 'untrusted') return undefined;
  const database = await world.waitForDatabase('lookup', from);
  if (database.ok) return undefined;
  const prefix = 'Failed getting identity details: Failed beginning transaction';
  return database.error === 'no-leader'
    ? failure(503, `${prefix}: failed to create dqlite connection: no available dqlite leader server found`)
    : failure(500, `${prefix}: context deadline exceeded`);
}
