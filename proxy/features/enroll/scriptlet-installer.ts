/** Generates the shell script that installs the authorization scriptlet on an Incus member. */
import type { TrustedCertificate } from '../../lxd/read/trust-store.ts';
import { scriptletSource } from './scriptlet-source.ts';

export type InstallerOptions = {
  /** The fingerprint of Rollcall's certificate. */
  fingerprint: string;
  /** Null if the server passes each client's restrictions to the scriptlet. */
  trustStore: readonly TrustedCertificate[] | null;
  /** Whether the server selects an authorizer for each class of client. */
  hasRouting: boolean;
};

const ROUTE = 'authorization.client.tls-restricted';

/** The script checks every precondition before it changes anything. */
export function scriptletInstaller({ fingerprint, trustStore, hasRouting }: InstallerOptions): string {
  const undo = [...(hasRouting ? [ROUTE] : []), 'authorization.scriptlet'];
  return `#!/bin/sh
# Gives Rollcall read access to Incus. Run it as root on one member: sh FILE [--replace]
# To undo it: ${undo.map((key) => `incus config unset ${key}`).join(' && ')}
set -eu
fail() { echo "$1 Nothing was changed." >&2; exit 1; }

scriptlet=$(cat <<'SCRIPTLET'
${scriptletSource(fingerprint, trustStore)}
SCRIPTLET
)

trusted=$(incus query /1.0/certificates)
case "$trusted" in
  *${fingerprint}*) ;;
  *) fail "This server does not trust Rollcall's certificate. Run the script on a member of the enrolled cluster." ;;
esac
${trustStore === null ? '' : checkTrustStore(trustStore)}${hasRouting ? CHECK_ROUTE : CHECK_OPENFGA}
current=$(incus config get authorization.scriptlet)
if [ -n "$current" ] && [ "$current" != "$scriptlet" ]; then
  [ "\${1:-}" = --replace ] ||
    fail "This server has a different authorization scriptlet. Review it with 'incus config get authorization.scriptlet', then merge the two or pass --replace."
  backup=$(mktemp ./authorization-scriptlet.XXXXXX)
  printf '%s\\n' "$current" > "$backup"
  echo "Saved the previous scriptlet as $backup."
fi

incus config set authorization.scriptlet="$scriptlet"
${hasRouting ? `incus config set ${ROUTE}=scriptlet\n` : ''}echo "Installed. Rollcall can now read instances, events, operations, networks and metrics."
`;
}

/** A certificate that is missing from the embedded copy would lose its access. */
const checkTrustStore = (trustStore: readonly TrustedCertificate[]): string => `
known="${trustStore.map(({ fingerprint }) => fingerprint).join('\n')}"
for fingerprint in $(echo "$trusted" | grep -oE '[0-9a-f]{64}'); do
  case "$known" in
    *"$fingerprint"*) ;;
    *) fail "The certificate $fingerprint is missing from this script. Generate the script again." ;;
  esac
done
`;

const CHECK_ROUTE = `
route=$(incus config get ${ROUTE})
[ -n "$route" ] || route=$(incus config get authorization.client.default)
case "$route" in
  '' | tls | scriptlet) ;;
  *) fail "Restricted certificates are authorized by '$route', and the scriptlet would change their rights." ;;
esac
`;

const CHECK_OPENFGA = `
openfga=$(incus config get openfga.api.url)
[ -z "$openfga" ] || fail "This server uses OpenFGA, which cannot be combined with a scriptlet."
`;
