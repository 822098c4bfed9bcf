/** A request with an ID in this header is listed in the stream's heartbeats while Rollcall works on it. */
export const REQUEST_ID_HEADER = 'x-rollcall-request';
