/**
 * Derives default guards and error schemas from each route's URL, method and inputs, so that a write route
 * cannot omit its CSRF check.
 */

import type { FastifyInstance, RouteOptions } from 'fastify';
import * as z from 'zod/mini';
import { ApiError } from '#core/wire/api.ts';
import { requireJson } from '../request/body.ts';
import { compressResponse } from '../request/compress.ts';
import { rejectUnknownParams } from '../request/query.ts';
import { requireSameOrigin } from './same-origin.ts';

declare module 'fastify' {
  interface FastifyContextConfig {
    /** Ignores unknown query parameters, for routes where third parties may add their own. */
    anyQuery?: true;
    /**
     * Sends large responses with gzip. Never set it if a response can contain a secret, as a note or a setting can: the
     * compressed size reveals whether text that an attacker chose occurs elsewhere in the body (BREACH).
     */
    compress?: true;
  }
}

export function registerRouteDefaults(app: FastifyInstance): void {
  app.addHook('onRoute', applyDefaults);
}

function applyDefaults(route: RouteOptions): void {
  const { schema, config } = route;
  if (config?.compress) route.onSend = [route.onSend ?? [], compressResponse].flat();
  // Skip routes without a response schema. Pages and forwarded LXD requests do their own validation.
  if (typeof schema?.response !== 'object' || schema.response === null) return;
  const names = [...route.url.matchAll(/:(\w+)/g)].flatMap(([, name]) => name ?? []);
  const writes = [route.method].flat().some((method) => method !== 'GET' && method !== 'HEAD');
  const takesJson = schema.body !== undefined;
  const query =
    schema.querystring instanceof z.ZodMiniObject && config?.anyQuery !== true ? schema.querystring : null;
  route.schema = {
    ...schema,
    ...(names.length > 0 && {
      params: z.object(Object.fromEntries(names.map((name) => [name, z.string()]))),
    }),
    response: {
      ...((writes || query !== null) && { 400: ApiError }),
      ...(writes && { 403: ApiError }),
      ...(names.length > 0 && { 404: ApiError }),
      ...(takesJson && { 413: ApiError, 415: ApiError }),
      ...schema.response,
    },
  };
  if (writes) route.onRequest ??= takesJson ? [requireSameOrigin, requireJson] : requireSameOrigin;
  if (query !== null) route.preValidation ??= rejectUnknownParams(query);
}
