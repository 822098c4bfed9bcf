/** Creates the logger, which writes readable lines to a terminal and JSON lines otherwise. */

import { createRequire } from 'node:module';
import { type LevelWithSilent, type Logger, pino } from 'pino';
import type * as pretty from 'pino-pretty';
import { escapeControlCharacters } from './escape-control-characters.ts';

export type LogOutput = { isTTY?: boolean; write(line: string): unknown };

/** Fields that are removed from logged objects at any depth. */
const SECRETS: ReadonlySet<string> = new Set([
  'clientKeyPem',
  'clientCertPem',
  'key',
  'cert',
  'pem',
  'certPem',
  'keyPem',
  'password',
  'hash',
  'secret',
  'token',
  'cookie',
  'authorization',
]);
/** PEM blocks are redacted from all logged strings. */
const PEM = /-----BEGIN [A-Z ]+-----.*?(?:-----END [A-Z ]+-----|$)/gs;
const MAX_DEPTH = 6;

export function createLog(level: LevelWithSilent, out: LogOutput): Logger {
  const options = {
    level,
    base: null,
    serializers: { err: serializeError },
    formatters: { log: sanitizeFields },
  };
  if (out.isTTY !== true) return pino({ ...options, timestamp: pino.stdTimeFunctions.isoTime }, out);
  // Loaded lazily to save memory when running as a service.
  const { prettyFactory }: typeof pretty = createRequire(import.meta.url)('pino-pretty');
  const toLine = prettyFactory({ colorize: true, translateTime: 'SYS:HH:MM:ss', singleLine: true });
  return pino(options, { write: (line) => out.write(toLine(line)) });
}

const sanitizeText = (text: string): string =>
  escapeControlCharacters(text.replaceAll(PEM, '(PEM not shown)'));

type SerializedError = {
  type: string;
  message: string;
  stack: string;
  code?: string;
  cause?: SerializedError;
};

/**
 * Logs only the type, message, stack, code and cause. Other properties that a library attached could contain
 * a private key.
 */
function serializeError(error: unknown, depth = 0): SerializedError {
  if (!(error instanceof Error))
    return { type: typeof error, message: sanitizeText(String(error)), stack: '' };
  const [type, message] = [sanitizeText(error.name), sanitizeText(error.message)];
  const frames = (error.stack ?? '').split('\n').filter((line) => /^\s+at /.test(line));
  return {
    type,
    message,
    stack: [`${type}: ${message}`, ...frames.map(sanitizeText)].join('\n'),
    ...('code' in error && typeof error.code === 'string' && { code: sanitizeText(error.code) }),
    ...(error.cause instanceof Error &&
      depth < MAX_DEPTH && { cause: serializeError(error.cause, depth + 1) }),
  };
}

const sanitizeFields = (fields: object): Record<string, unknown> =>
  Object.fromEntries(
    Object.entries(fields).flatMap(([name, value]) =>
      SECRETS.has(name) ? [] : [[sanitizeText(name), name === 'err' ? value : sanitizeValue(value, 1)]],
    ),
  );

/** Sanitizes the strings in plain data and omits class instances. */
function sanitizeValue(value: unknown, depth: number): unknown {
  if (typeof value === 'string') return sanitizeText(value);
  if (typeof value !== 'object' || value === null) return value;
  if (value instanceof Error) return serializeError(value);
  if (depth >= MAX_DEPTH) return undefined;
  if (Array.isArray(value)) return value.map((item) => sanitizeValue(item, depth + 1));
  if (Object.getPrototypeOf(value) !== Object.prototype) return undefined;
  return Object.fromEntries(
    Object.entries(value).flatMap(([name, each]) =>
      SECRETS.has(name) ? [] : [[sanitizeText(name), sanitizeValue(each, depth + 1)]],
    ),
  );
}
