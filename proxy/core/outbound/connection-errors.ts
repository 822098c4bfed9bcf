/**
 * Explains failed connections. Only codes are quoted, because the messages of libraries can repeat a secret
 * URL or password.
 */

/** Returns a property of a thrown value as text, or '' if it has none. */
export function fieldOf(error: unknown, name: string): string {
  const value: unknown = error instanceof Error ? Reflect.get(error, name) : undefined;
  return typeof value === 'string' || typeof value === 'number' ? String(value) : '';
}

const UNTRUSTED = /SELF_SIGNED|^UNABLE_TO_(?:VERIFY|GET_ISSUER)|^CERT_(?:UNTRUSTED|SIGNATURE)|^INVALID_CA$/;
const NOT_TLS = /^ERR_SSL_.*(?:WRONG_VERSION_NUMBER|PACKET_LENGTH_TOO_LONG|RECORD_LAYER_FAILURE)$/;

/** Explains a DNS, TCP or TLS error by its code. `peer` names the server, and `protocol` is that of its URL. */
export function explainConnectionError(code: string, peer: string, protocol: string): string {
  if (UNTRUSTED.test(code))
    return `the certificate of ${peer} is self-signed or from an unknown CA; set the ca option to the certificate of its issuer`;
  if (NOT_TLS.test(code))
    return `${peer} does not use TLS on this port; start the URL with ${protocol.replace('s:', ':')}// or use the TLS port`;
  if (code.startsWith('ERR_SSL_'))
    return `the TLS handshake with ${peer} failed (${code}); check that it supports TLS 1.2 or later and needs no client certificate`;
  switch (code) {
    case 'ENOTFOUND':
    case 'EAI_AGAIN':
    case 'EAI_FAIL':
    case 'EDNS':
      return `the DNS lookup of ${peer} failed; check the host name and this machine's DNS settings`;
    case 'ECONNREFUSED':
      return `${peer} refused the connection; check the port and that the service is running`;
    case 'EHOSTUNREACH':
    case 'ENETUNREACH':
      return `there is no route to ${peer}; check the address, the network and the firewall`;
    case 'ETIMEDOUT':
    case 'UND_ERR_CONNECT_TIMEOUT':
      return `the request to ${peer} timed out; check the firewall and that the service is running`;
    case 'CERT_HAS_EXPIRED':
    case 'CERT_NOT_YET_VALID':
      return `the certificate of ${peer} has expired or is not valid yet; renew it, or correct this machine's clock`;
    case 'ERR_TLS_CERT_ALTNAME_INVALID':
      return `the certificate of ${peer} is for another name; use a host name that the certificate lists`;
    case 'ECONNRESET':
    case 'EPIPE':
    case 'ECONNECTION':
    case 'UND_ERR_SOCKET':
      return protocol.endsWith('s:')
        ? `${peer} closed the connection; check the port and the server's log`
        : `${peer} closed the connection; if this port uses TLS, start the URL with ${protocol.replace(':', 's:')}//`;
    default:
      return `the connection to ${peer} failed (${code || 'unknown error'}); check the scheme, host and port of the URL`;
  }
}
