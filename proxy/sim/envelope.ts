import type { Member } from './member.ts';
import type { SimulatedVersion } from './versions.ts';

/** The API's response envelope, with the fields in the same order as on real servers. */
type Envelope = {
  type: 'sync' | 'async' | 'error';
  status: string;
  status_code: number;
  operation: string;
  error_code: number;
  error: string;
  metadata: unknown;
};

type Serialized = { json: Buffer };

/** The result of a request handler. Injected faults may still delay, corrupt or drop the response. */
export type SimResponse = {
  httpStatus: number;
  body: Envelope | string | Serialized;
  /** The value that is hashed for the ETag. For a member this is its editable fields, never its status. */
  etagOf?: unknown;
  location?: string;
  /** Set if the request was forwarded. The response then has the headers of that member. */
  forwardedTo?: Member;
};

export const success = (metadata: unknown, etagOf?: unknown): SimResponse => ({
  httpStatus: 200,
  body: {
    type: 'sync',
    status: 'Success',
    status_code: 200,
    operation: '',
    error_code: 0,
    error: '',
    metadata,
  },
  ...(etagOf === undefined ? {} : { etagOf }),
});

export const created = (metadata: unknown, location: string): SimResponse => ({
  ...success(metadata),
  httpStatus: 201,
  location,
});

/** A success response with pre-serialized metadata, for bodies too large to serialize on every request. */
export const successFromJson = (metadata: Buffer): SimResponse => {
  const [before = '', after = ''] = JSON.stringify(success('METADATA').body).split('"METADATA"');
  return {
    httpStatus: 200,
    body: { json: Buffer.concat([Buffer.from(before), metadata, Buffer.from(`${after}\n`)]) },
  };
};

export function bytesOf({ body }: SimResponse): Buffer {
  if (typeof body === 'string') return Buffer.from(body);
  return 'json' in body ? body.json : Buffer.from(`${JSON.stringify(body)}\n`);
}

export const accepted = (operation: { id: string }): SimResponse => ({
  httpStatus: 202,
  location: `/1.0/operations/${operation.id}`,
  body: {
    type: 'async',
    status: 'Operation created',
    status_code: 100,
    operation: `/1.0/operations/${operation.id}`,
    error_code: 0,
    error: '',
    metadata: operation,
  },
});

/** `httpStatus` differs from `code` only where a real server returns an error with HTTP 200. */
export const failure = (code: number, error: string, httpStatus = code): SimResponse => ({
  httpStatus,
  body: { type: 'error', status: '', status_code: 0, operation: '', error_code: code, error, metadata: null },
});

export const notFound = ({ notFoundError }: SimulatedVersion): SimResponse => failure(404, notFoundError);
export const notImplemented = ({ notImplementedError }: SimulatedVersion): SimResponse =>
  failure(501, notImplementedError);
export const notAuthorized = ({ untrustedError }: SimulatedVersion): SimResponse =>
  failure(403, untrustedError);
export const memberNotFound = (): SimResponse => failure(404, 'Cluster member not found');
