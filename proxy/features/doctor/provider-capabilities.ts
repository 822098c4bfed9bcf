/**
 * Checks a provider's discovery document for the features that login requires (OpenID Connect Discovery 1.0,
 * section 3).
 */

/** `field` names the discovery document field that shows the capability to be missing. */
export type MissingCapability = { kind: 'endpoint' | 'code-flow' | 'pkce'; field: string };

type DiscoveryDocument = Readonly<Record<string, unknown>>;

const ENDPOINTS = ['authorization_endpoint', 'token_endpoint', 'jwks_uri'] as const;
/**
 * Each of these fields must include the given value. Many providers omit the fields entirely, which is
 * accepted.
 */
const LISTED = [
  { kind: 'code-flow', field: 'response_types_supported', value: 'code' },
  { kind: 'code-flow', field: 'grant_types_supported', value: 'authorization_code' },
  { kind: 'pkce', field: 'code_challenge_methods_supported', value: 'S256' },
] as const;

/** `description` is untrusted input. `allowHttp` permits http URLs, as for a provider on localhost. */
export function missingCapabilities(description: DiscoveryDocument, allowHttp: boolean): MissingCapability[] {
  const schemes = allowHttp ? ['https:', 'http:'] : ['https:'];
  const isAddress = (value: unknown): boolean =>
    typeof value === 'string' && schemes.includes(URL.parse(value)?.protocol ?? '');
  return [
    ...ENDPOINTS.filter((field) => !isAddress(description[field])).map((field): MissingCapability => ({
      kind: 'endpoint',
      field,
    })),
    ...LISTED.filter(({ field, value }) => isListWithout(description[field], value)).map(
      ({ kind, field }): MissingCapability => ({ kind, field }),
    ),
  ];
}

const isListWithout = (list: unknown, value: string): boolean => Array.isArray(list) && !list.includes(value);
