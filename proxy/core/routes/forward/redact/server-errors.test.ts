// Covers each place where the text of a server's error enters Rollcall.

import { expect, it } from 'vitest';
import { errorEnvelope, parseWriteResponse } from '#core/lxd/envelope.ts';
import { toEvent } from '#core/lxd/read/events.ts';
import { OperationSchema } from '#core/lxd/read/operations.ts';
import { WarningSchema } from '#core/lxd/read/warnings.ts';
import { redactFrame } from '#core/lxd/redact/event.ts';
import { OPERATION_FRAME, UNPACKING } from '#core/lxd/redact/testing/frames.ts';
import { createUserKeys } from '#core/lxd/user-keys.ts';
import { REDACTIONS, redactBody } from './response.ts';

const KEYS = createUserKeys('a private key');

const ERROR = 'Invalid config: Invalid raw.lxc line: lxc.environment PASSWORD:hunter2';
const operation = { ...UNPACKING, err: ERROR };
const frame = { ...OPERATION_FRAME, metadata: operation };
const warning = { uuid: 'a', last_message: ERROR };
const rejection = JSON.stringify(errorEnvelope(400, ERROR));

it.each<[string, () => unknown]>([
  ['an operation', () => OperationSchema.parse(operation)],
  ['an event', () => toEvent(frame, 0)],
  ['a warning', () => WarningSchema.parse(warning)],
  ['the response to an action', () => parseWriteResponse(rejection, 400, 'LXD')],
  ['a forwarded event', () => redactFrame(frame)],
  ['a forwarded operation', () => REDACTIONS.operation?.(operation, KEYS)],
  ['forwarded operations', () => REDACTIONS.operations?.({ failure: [operation] }, KEYS)],
  ['a forwarded warning', () => REDACTIONS.warning?.(warning, KEYS)],
  ['forwarded warnings', () => REDACTIONS.warnings?.([warning], KEYS)],
  ['a forwarded error', () => redactBody(Buffer.from(rejection), () => null, KEYS)?.toString()],
])('keeps the key but not the value in %s', (_name, receive) => {
  const text = JSON.stringify(receive());
  expect(text).toContain('raw.lxc');
  expect(text).not.toContain('hunter2');
});
