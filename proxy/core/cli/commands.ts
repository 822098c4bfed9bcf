/** Options that take a value. */
export const VALUES = {
  config: {
    placeholder: 'FILE',
    help: 'configuration file (default: rollcall.yaml, if it exists)',
  },
  cluster: { placeholder: 'NAME', help: 'use only the cluster NAME' },
  name: { placeholder: 'NAME', help: 'cluster name, also used in URLs (default: lxd or incus)' },
  remote: { placeholder: 'NAME', help: 'use the lxc or incus remote NAME' },
  client: { placeholder: 'PROGRAM', help: 'lxc or incus, if both match --local or --remote' },
  renew: { placeholder: 'NAME', help: 'create a new key and certificate for the cluster NAME' },
  role: { placeholder: 'ROLE', help: 'viewer (read-only) or operator (read and write) (default: viewer)' },
  clusters: {
    placeholder: 'A,B',
    help: 'IDs of the clusters that the user or token can access (default: all)',
  },
  to: { placeholder: 'URL', help: 'target database: postgres://USER@HOST/DATABASE' },
  'password-file': { placeholder: 'FILE', help: 'file that contains the database password' },
  expires: { placeholder: 'TIME', help: 'token lifetime, such as 90d (default: until revoked)' },
  accept: {
    placeholder: 'FINGERPRINT',
    help: 'accept a new certificate (SHA-256) for the cluster given by --name',
  },
  url: { placeholder: 'URL', help: 'the Rollcall server (default: ROLLCALL_URL, or the configured address)' },
  'token-file': { placeholder: 'FILE', help: 'file that contains the API token (default: ROLLCALL_TOKEN)' },
  'ca-file': { placeholder: 'FILE', help: 'CA certificate of the server at --url' },
  run: { placeholder: 'ID', help: 'UUID of the run (default: the latest run, or a new one for start)' },
  members: { placeholder: 'A,B', help: 'members to maintain (default: all)' },
  'wait-for': {
    placeholder: 'EVENT',
    help: "reboot or continue: ends a member's maintenance (default: reboot)",
  },
  timeout: { placeholder: 'TIME', help: 'maximum time to wait, such as 30m (default: 1h)' },
  gates: { placeholder: 'A,B', help: 'IDs of the gates to override, such as capacity or check:ceph' },
  'trust-token-file': { placeholder: 'FILE', help: 'file that contains a trust token of the cluster' },
  'instance-access': {
    placeholder: 'METHOD',
    help: 'scriptlet, unrestricted or none, if the server has no viewer identities (default: none)',
  },
  watch: { placeholder: 'SET', help: 'instances that raise alerts: all or autostart (default: all)' },
  operator: { placeholder: 'NAME', help: 'user name of the operator (default: admin)' },
  'operator-password-file': { placeholder: 'FILE', help: "file that contains the new operator's password" },
  listen: { placeholder: 'HOST:PORT', help: 'address to listen on (default: 0.0.0.0:8484)' },
  'public-url': { placeholder: 'URL', help: "URL for browsers and alerts (default: this host's address)" },
  hosts: { placeholder: 'A,B', help: 'additional host names that browsers use' },
  'tls-cert': { placeholder: 'FILE', help: 'certificate for HTTPS (default: a self-signed one)' },
  'tls-key': { placeholder: 'FILE', help: 'private key of that certificate' },
  'actions-token-file': { placeholder: 'FILE', help: 'file that contains a trust token for actions' },
  'alert-type': { placeholder: 'TYPE', help: 'type of the alert channel, such as email, slack or webhook' },
  'alert-url': { placeholder: 'URL', help: 'URL of the alert channel' },
  'alert-url-file': { placeholder: 'FILE', help: 'file that contains the URL of the alert channel' },
  'alert-token-file': { placeholder: 'FILE', help: 'file that contains the token of the alert channel' },
  'alert-to': { placeholder: 'A,B', help: 'email recipients, or a Telegram chat' },
  'alive-url': { placeholder: 'URL', help: 'heartbeat URL of an external monitor' },
  'alive-url-file': { placeholder: 'FILE', help: 'file that contains the heartbeat URL' },
} as const;

/** Boolean options. */
export const SWITCHES = {
  local: { help: 'use the lxc or incus client of this cluster member' },
  actions: { help: 'create an actions certificate for the cluster given by --name' },
  metrics: { help: 'create a metrics certificate for the cluster given by --name' },
  scriptlet: { help: 'print a script that gives read access to the Incus cluster given by --name' },
  'insecure-listen': { help: 'allow access from other machines without login' },
  size: { help: 'show the current and projected size of the history' },
  json: { help: 'print JSON' },
  force: { help: 'replace FILE if it exists' },
  'with-tokens': { help: 'include API tokens and display links' },
  'keep-damaged': { help: 'import damaged rows as they are instead of failing' },
  'dry-run': { help: 'print the plan without changing anything' },
  'no-revoke': { help: 'remove a cluster that is gone for good, without contacting it' },
  digest: { help: 'send the digest instead of a test alert' },
  yes: { help: 'ask no questions' },
} as const;

export type ValueName = keyof typeof VALUES;
export type SwitchName = keyof typeof SWITCHES;
export type OptionName = ValueName | SwitchName;

export function hasValue(name: OptionName): name is ValueName {
  return name in VALUES;
}

export type CommandInfo = {
  /** One word, or two for a subcommand. */
  name: string;
  summary: string;
  /** A function if the text names a command. */
  details: string | ((rollcall: string) => string);
  options: readonly OptionName[];
  /** The positional argument. */
  operand?: {
    name: 'FILE' | 'TOKEN' | 'NAME' | 'CHANNEL' | 'MEMBER';
    required: boolean;
    /** Options that make a required operand optional. */
    unless?: readonly OptionName[];
  };
};

const MAINTENANCE_OPTIONS = ['cluster', 'run', 'json', 'url', 'token-file', 'ca-file', 'config'] as const;

/** All `rollcall` commands. Add a new command here and to `app/all-commands.ts`, which runs it. */
export const COMMANDS = [
  {
    name: 'setup',
    summary: 'set up a cluster, login, HTTPS, actions and alerts',
    details:
      'Asks a few questions, shows the changes, applies them, and prints the URL and what is monitored. Running it again\n' +
      'adds only what is missing. With --yes or without a terminal, it takes the options and defaults instead of asking.\n' +
      'See docs/setup.md.',
    options: [
      'config',
      'local',
      'remote',
      'trust-token-file',
      'client',
      'name',
      'instance-access',
      'watch',
      'operator',
      'operator-password-file',
      'listen',
      'public-url',
      'hosts',
      'tls-cert',
      'tls-key',
      'actions',
      'actions-token-file',
      'alert-type',
      'alert-url',
      'alert-url-file',
      'alert-token-file',
      'alert-to',
      'alive-url',
      'alive-url-file',
      'yes',
      'dry-run',
    ],
  },
  {
    name: 'start',
    summary: 'serve the dashboard',
    details:
      'Serves the dashboard for the configured clusters, or for a simulated cluster (DEMO) if none is configured.\n' +
      'Stop it with Ctrl-C or SIGTERM.',
    options: ['config', 'insecure-listen'],
  },
  {
    name: 'check',
    summary: 'validate the configuration without starting',
    details: (rollcall) =>
      `Validates the configuration and prints the values that \`${rollcall} start\` would use. It opens no connections;\n` +
      `use \`${rollcall} doctor\` to test those.`,
    options: ['config', 'insecure-listen'],
  },
  {
    name: 'doctor',
    summary: 'check configuration, connections, certificates and history',
    details:
      'Checks the configuration, file permissions, every member (DNS, TCP, TLS, certificate, trust, clock), the permissions\n' +
      'of the client certificate, and the history. Prints each problem with a suggested fix, and makes no changes. Takes at\n' +
      'most 10 s and is safe while Rollcall is running. Exit code: 1 for a warning, 2 for a problem, otherwise 0.\n' +
      'See docs/troubleshooting.md for the --json format.',
    options: ['config', 'insecure-listen', 'json'],
  },
  {
    name: 'health',
    summary: 'check that the server on this machine responds',
    details:
      'Requests /healthz at the configured listen address, over HTTP or HTTPS. Exits with code 1 if Rollcall is not\n' +
      'serving. The state of the clusters does not affect the result.',
    options: ['config'],
  },
  {
    name: 'enroll',
    summary: 'add a cluster with --local, --remote NAME or a trust token',
    details:
      '--local (on a member) and --remote NAME (with a configured client) run lxc or incus to create a read-only identity\n' +
      'and its token. Rollcall then connects over HTTPS with its own key. Both options also work with --renew and --actions.\n' +
      '\n' +
      'Without a client, create a TOKEN on a cluster member with one of these commands:\n' +
      '\n' +
      '  lxc auth identity create tls/rollcall --group viewers     (LXD 5.21.3, 6.2 and later; for the group, see docs/enrollment.md)\n' +
      '  lxc config trust add --name rollcall --restricted\n' +
      '  incus config trust add rollcall --restricted\n' +
      '\n' +
      'Creates a key and a certificate, registers the certificate with the cluster, checks its permissions, and adds the\n' +
      'cluster to the configuration file. The key and certificates are saved next to that file. Pass - as TOKEN to read it\n' +
      'from standard input and keep it out of the shell history. A token can be used only once.\n' +
      '\n' +
      '--renew NAME creates a new key and certificate for the configured cluster NAME. If the old certificate has expired\n' +
      'or was removed, also pass a new TOKEN.\n' +
      '\n' +
      '--accept FINGERPRINT --name NAME accepts a new certificate for the cluster NAME, for example after\n' +
      '"lxc cluster update-certificate". The members must present exactly this certificate. First compare the fingerprint\n' +
      'with certificate_fingerprint in the output of "lxc info" on a member.\n' +
      '\n' +
      '--scriptlet --name NAME prints a shell script to run on an Incus member. It installs an authorization scriptlet\n' +
      'that lets a restricted certificate read instances, events and operations. See docs/enrollment.md for its limits.\n' +
      'With --local or --remote, it installs or updates the scriptlet instead of printing the script.\n' +
      '\n' +
      '--metrics --name NAME creates a certificate that can read only the CPU and memory of running instances, and prints\n' +
      'the command that trusts it. --metrics --renew NAME replaces that certificate.\n' +
      '\n' +
      '--actions TOKEN --name NAME lets operators run actions on the configured cluster NAME. It creates a second\n' +
      'certificate, used only for actions. Create that TOKEN without --restricted. See docs/actions.md.',
    options: [
      'config',
      'local',
      'remote',
      'client',
      'name',
      'renew',
      'accept',
      'actions',
      'scriptlet',
      'metrics',
    ],
    operand: {
      name: 'TOKEN',
      required: true,
      unless: ['local', 'remote', 'renew', 'accept', 'scriptlet', 'metrics'],
    },
  },
  {
    name: 'unenroll',
    summary: 'remove a cluster and what Rollcall added to it',
    details:
      'Runs lxc or incus to remove the certificates, identities, group and pending tokens of Rollcall from a\n' +
      'cluster, then removes the cluster from the configuration file and deletes its keys. The history is kept. It lists\n' +
      'the changes and asks first. NAME defaults to the cluster of this member, or to the one that --remote reaches.\n' +
      'If the cluster cannot be reached, it offers to remove it only from this host, and lists what stays trusted.',
    options: ['config', 'local', 'remote', 'client', 'no-revoke', 'yes'],
    operand: { name: 'NAME', required: false },
  },
  {
    name: 'user add',
    summary: 'add an account to the configuration file',
    details:
      'Prompts for a password twice, or reads it from standard input if that is not a terminal, and adds the account NAME\n' +
      'to the configuration file. Only a hash of the password is stored. The first account enables login.',
    options: ['config', 'role', 'clusters'],
    operand: { name: 'NAME', required: true },
  },
  {
    name: 'user list',
    summary: 'list the accounts',
    details: 'Lists the accounts in the configuration file with their roles and clusters.',
    options: ['config'],
  },
  {
    name: 'user passwd',
    summary: 'change the password of an account',
    details:
      'Prompts for a new password for the account NAME, or reads it from standard input if that is not a terminal.',
    options: ['config'],
    operand: { name: 'NAME', required: true },
  },
  {
    name: 'user remove',
    summary: 'remove an account',
    details:
      'Removes the account NAME from the configuration file, and revokes the API tokens that it created. The last\n' +
      'account can be removed only if another login method is configured.',
    options: ['config'],
    operand: { name: 'NAME', required: true },
  },
  {
    name: 'passwd',
    summary: 'hash a password for the configuration file',
    details:
      'Prompts for a password twice, or reads it from standard input if that is not a terminal. Prints the hash to use as\n' +
      '"password" in access.accounts. The password itself is not stored.',
    options: [],
  },
  {
    name: 'token create',
    summary: 'create an API token',
    details:
      'Creates an API token called NAME and prints it once. Only its hash is stored. Clients send it as\n' +
      '"Authorization: Bearer TOKEN". Safe while Rollcall is running. See docs/access.md for examples.',
    options: ['config', 'role', 'clusters', 'expires'],
    operand: { name: 'NAME', required: true },
  },
  {
    name: 'token list',
    summary: 'list API tokens and when they were last used',
    details:
      'Lists the API tokens that have not been revoked. The time of last use is accurate to one minute.',
    options: ['config'],
  },
  {
    name: 'token revoke',
    summary: 'revoke an API token',
    details: 'Revokes the token NAME. A running server starts rejecting it within seconds.',
    options: ['config'],
    operand: { name: 'NAME', required: true },
  },
  {
    name: 'alerts test',
    summary: 'send a test alert',
    details:
      'Sends a test alert to all configured channels, or only to CHANNEL, and prints the results. Exits with code 1 if any\n' +
      'delivery fails. Rollcall does not need to be running.\n' +
      '\n' +
      '--digest sends the digest now, to the channels that have the digest option, or to CHANNEL. For that, Rollcall must be\n' +
      'running. If login is enabled, set ROLLCALL_TOKEN to an operator token or pass --token-file.',
    options: ['config', 'digest', 'url', 'token-file', 'ca-file'],
    operand: { name: 'CHANNEL', required: false },
  },
  {
    name: 'maintenance start',
    summary: 'start rolling maintenance of a cluster',
    details:
      'Starts a run that evacuates and restores the members one at a time, leader last, and returns immediately.\n' +
      'Rollcall must be running with actions enabled. If login is enabled, set ROLLCALL_TOKEN to an operator token or pass\n' +
      '--token-file. Repeating the command with the same --run starts no second run. See docs/maintenance.md.',
    options: ['members', 'wait-for', 'dry-run', ...MAINTENANCE_OPTIONS],
  },
  {
    name: 'maintenance status',
    summary: 'show the progress or the report of a run',
    details:
      'Prints the step of each member and the reason for a pause. After the run has ended, also prints the downtime of\n' +
      'each instance.',
    options: MAINTENANCE_OPTIONS,
  },
  {
    name: 'maintenance wait',
    summary: 'wait until a member is ready, and print its name',
    details:
      'Waits until a member is ready for maintenance, or the run pauses or ends. Keeps waiting while Rollcall restarts.\n' +
      'With MEMBER, fails if the run has moved on from that member. Use this immediately before the reboot.\n' +
      'Standard output contains only the name of the ready member.\n' +
      'Exit code: 0 if a member is ready, 3 if the run is done, 4 if it is paused, 5 if it was aborted, 6 on timeout.',
    options: ['timeout', ...MAINTENANCE_OPTIONS],
    operand: { name: 'MEMBER', required: false },
  },
  {
    name: 'maintenance continue',
    summary: 'report that the work on a member is finished',
    details:
      'Lets the run restore MEMBER as soon as it is back. Also succeeds if the run has already continued, for example\n' +
      'because it detected the reboot.',
    options: MAINTENANCE_OPTIONS,
    operand: { name: 'MEMBER', required: true },
  },
  {
    name: 'maintenance pause',
    summary: 'pause a run',
    details: 'Pauses the run before its next request. An evacuation or restore that is in progress finishes.',
    options: MAINTENANCE_OPTIONS,
  },
  {
    name: 'maintenance resume',
    summary: 'resume a paused run',
    details: 'Checks the gates again or, after a failure, repeats the failed step.',
    options: MAINTENANCE_OPTIONS,
  },
  {
    name: 'maintenance override',
    summary: 'evacuate a member although gates did not pass',
    details:
      'Overrides the gates given by --gates, for MEMBER only. The override is recorded in the audit log.',
    options: ['gates', ...MAINTENANCE_OPTIONS],
    operand: { name: 'MEMBER', required: true },
  },
  {
    name: 'maintenance skip',
    summary: 'skip a member',
    details: 'Skips the current or a waiting MEMBER. A member that is already evacuated is restored first.',
    options: MAINTENANCE_OPTIONS,
    operand: { name: 'MEMBER', required: true },
  },
  {
    name: 'maintenance abort',
    summary: 'end a run without changing the cluster',
    details: 'Ends the run. An evacuated member stays evacuated until you restore it.',
    options: MAINTENANCE_OPTIONS,
  },
  {
    name: 'service install',
    summary: 'run Rollcall as a systemd service',
    details:
      'Creates the user rollcall and the unit rollcall.service, starts the service, and enables it at boot. It reads\n' +
      '/etc/rollcall/rollcall.yaml and stores its data in /var/lib/rollcall. Run this command again after updating Rollcall.',
    options: [],
  },
  {
    name: 'service status',
    summary: 'show the URL of the service, or why it is not serving',
    details:
      'Waits up to 90 s for a starting service and prints its URL. If the service is not serving, prints the end of its\n' +
      'log and exits with code 1.',
    options: [],
  },
  {
    name: 'service remove',
    summary: 'stop and remove the service, keeping configuration and data',
    details: (rollcall) =>
      `Stops and removes the service created by "${rollcall} service install". Configuration and data are kept.`,
    options: [],
  },
  {
    name: 'history',
    summary: 'with --size, show the current and projected size of the history',
    details:
      'Manages the history. Rollcall does not need to be running.\n' +
      '--size shows the current size, the time range recorded for each cluster, and the projected size at the current\n' +
      'growth rate and the configured retention.',
    options: ['config', 'size', 'json'],
  },
  {
    name: 'history export',
    summary: 'export the history as JSON Lines',
    details:
      'Writes the history as JSON Lines to FILE or to standard output: a header line, then one line per row.\n' +
      'Safe while Rollcall is running. The export contains names, addresses and configuration.',
    options: ['config', 'cluster', 'force', 'with-tokens'],
    operand: { name: 'FILE', required: false },
  },
  {
    name: 'history import',
    summary: 'import an export into an empty history',
    details:
      'Imports an export into the configured history, which must be empty or not exist yet. If the file contains an\n' +
      'error, no data is imported. Rollcall must not be running.',
    options: ['config', 'keep-damaged'],
    operand: { name: 'FILE', required: true },
  },
  {
    name: 'history backup',
    summary: 'copy the history to a file',
    details:
      'Writes a verified snapshot of the history to FILE, and copies accepted certificates, discovered addresses and\n' +
      'session keys to the directory FILE.files. Rollcall can keep running. See docs/history.md for how to restore it.',
    options: ['config', 'force'],
    operand: { name: 'FILE', required: true },
  },
  {
    name: 'history move',
    summary: 'move the history from its file to PostgreSQL',
    details:
      'Copies the whole history from the data directory to a PostgreSQL database, and verifies the copy.\n' +
      'Rollcall can keep running and recording to the file. Run the command again to copy newer rows or to resume after an\n' +
      'interruption. Then set "store" in the configuration. See docs/history.md for the steps.',
    options: ['config', 'to', 'password-file'],
  },
  {
    name: 'history check',
    summary: 'check the history for corruption',
    details:
      'Reads the whole history and checks that it is consistent. If it is not, prints the errors and exits with code 1.\n' +
      'Safe while Rollcall is running.',
    options: ['config'],
  },
] as const satisfies readonly CommandInfo[];

export type CommandName = (typeof COMMANDS)[number]['name'];
