/** Generates the shell script that installs the authorization scriptlet on an Incus member. */

import {
  DATA_LINE,
  type ScriptletOptions,
  literal,
  replaceableDigests,
  scriptletSource,
} from './scriptlet-source.ts';

export const ROUTE = 'authorization.client.tls-restricted';

/**
 * Rollcall never unsets the scriptlet. An event stream for all projects keeps calling the scriptlet under the lock
 * of the event server. Without a scriptlet, the call logs an error, which takes the same lock and deadlocks the
 * daemon (`broadcast` in internal/server/events/events.go, up to Incus 6.0.6, 7.0.1 and 7.3). Any remote client
 * can hold such a stream, and the API does not list them. Replacing the scriptlet or unsetting its route is safe.
 */
export const SCRIPTLET_REMOVAL_STEPS: readonly string[] = [
  '1. Stop Rollcall and every other remote client that follows events, such as the Incus web UI and',
  '   incus monitor. Skipping this step or the next can hang the Incus daemon.',
  '2. Restart Incus on each member, one at a time, because closed event streams stay registered.',
  '3. On a member, run: incus config unset authorization.scriptlet',
];

/** The script checks every precondition before it changes anything. */
export function scriptletInstaller(options: ScriptletOptions): string {
  const { fingerprint, trustStore, hasRouting } = options;
  const projects = [
    ...new Set(trustStore.flatMap((each) => (each.restricted ? each.projects : []))),
  ].toSorted();
  const undo = hasRouting ? [`incus config unset ${ROUTE}`] : SCRIPTLET_REMOVAL_STEPS;
  return `#!/bin/sh
# Gives Rollcall read access to Incus. Run it as root on one member: sh FILE [--replace]
# To undo it:
${undo.map((line) => `#   ${line}`).join('\n')}
set -euf
fail() { echo "$1 Nothing was changed." >&2; exit 1; }

scriptlet=$(cat <<'SCRIPTLET'
${scriptletSource(options)}
SCRIPTLET
)

trusted=$(incus query /1.0/certificates)
case "$trusted" in
  *${fingerprint}*) ;;
  *) fail "This server does not trust Rollcall's certificate. Run the script on a member of the enrolled cluster." ;;
esac

# A certificate that is missing from the copy of the trust store would lose its access.
known="${trustStore.map((each) => each.fingerprint).join('\n')}"
${CHECK_TRUST_STORE}${hasRouting ? CHECK_ROUTES : CHECK_OPENFGA}${ADD_INHERITED}${projects.map((name) => `add_inherited ${shellWord(name)} ${shellWord(literal(name))}\n`).join('')}
current=$(incus config get authorization.scriptlet)
# Rollcall's own scriptlet has the rules of some release, and names this certificate or one that is no longer trusted.
digest() { if command -v sha256sum >/dev/null; then sha256sum; else shasum -a 256; fi; }
is_own() {
  rules=$(printf '%s\\n' "$current" | sed -E '/${DATA_LINE.source}/d' | digest)
  case "\${rules%% *}" in
    ${replaceableDigests(hasRouting).join(' | \\\n    ')}) ;;
    *) return 1 ;;
  esac
  owner=$(printf '%s\\n' "$current" | sed -n 's/^ROLLCALL = "\\(.*\\)"$/\\1/p')
  case "$trusted" in *"$owner"*) [ "$owner" = ${fingerprint} ] ;; esac
}
if [ -n "$current" ] && ! is_own; then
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

const shellWord = (text: string): string => `'${text.replaceAll("'", String.raw`'\''`)}'`;

const CHECK_TRUST_STORE = `for entry in $trusted; do
  case "$entry" in */certificates/*) ;; *) continue ;; esac
  entry=\${entry##*/}
  entry=\${entry%%[!0-9a-f]*}
  case "$known" in
    *"$entry"*) ;;
    *) fail "The certificate $entry is missing from this script. Generate the script again." ;;
  esac
done
`;

const ADD_INHERITED = `
# Records which kinds of objects a project inherits from the default project. Its clients may view those.
scriptlet="$scriptlet

INHERITED = {}"
add_inherited() {
  kinds=
  for pair in image:images profile:profiles storage_volume:storage.volumes storage_bucket:storage.buckets network:networks network_zone:networks.zones; do
    feature=$(incus project get -- "$1" "features.\${pair#*:}")
    case "$feature" in '' | [Ff]* | [Nn]* | [Oo][Ff]* | 0) kinds="$kinds\\"\${pair%:*}\\", " ;; esac
  done
  scriptlet="$scriptlet
INHERITED[$2] = [$kinds]"
}
`;

const CHECK_ROUTES = `
for class in default unix tls oidc; do
  route=$(incus config get authorization.client.$class)
  [ "$route" != scriptlet ] ||
    fail "authorization.client.$class uses the scriptlet, but this one is for restricted certificates only. Change that route first."
done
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
