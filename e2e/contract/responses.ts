import { expect } from 'vitest';
import type { HttpsRequestOptions, Client } from './https.ts';
import { Failure, Success } from './shapes/envelope.ts';

/** Asserts that the request succeeds and returns its metadata. */
export async function read(
  client: Client,
  path: string,
  options: HttpsRequestOptions = {},
): Promise<unknown> {
  const { status, body } = await client.ask(path, options);
  expect(status, `${path}: ${JSON.stringify(body).slice(0, 200)}`).toBe(200);
  return Success.parse(body).metadata;
}

/** Summarizes a response as `200` or, for example, `403 not authorized`. */
export async function outcomeOf(
  client: Client,
  path: string,
  options: HttpsRequestOptions = {},
): Promise<string> {
  const { status, body } = await client.ask(path, options);
  return status === 200 ? '200' : `${status} ${Failure.parse(body).error}`;
}
