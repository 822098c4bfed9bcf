import { createRequire } from 'node:module';
import type * as Undici from 'undici';

/**
 * Loads undici on demand, so that commands that send no request start faster. An asynchronous import would count
 * against the deadline of the first request.
 */
export const loadUndici = (): typeof Undici => createRequire(import.meta.url)('undici');
