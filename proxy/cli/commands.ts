/** Options that have a value. */
export const VALUES = {
  config: {
    placeholder: 'FILE',
    help: 'read the settings from FILE (default: rollcall.yaml, if there is one)',
  },
  cluster: { placeholder: 'NAME', help: 'only what belongs to the cluster NAME' },
  name: { placeholder: 'NAME', help: 'what to call the cluster, also in URLs (default: lxd or incus)' },
  renew: { placeholder: 'NAME', help: 'make a new key and certificate for the cluster NAME' },
  role: { placeholder: 'ROLE', help: 'viewer, who reads, or operator, who writes too (default: viewer)' },
  clusters: { placeholder: 'A,B', help: 'the clusters that it is for, by their keys (default: all)' },
  to: { placeholder: 'URL', help: 'the database: postgres://USER@HOST/DATABASE' },
  'password-file': { placeholder: 'FILE', help: 'a file with the password of the database' },
  expires: { placeholder: 'TIME', help: 'how long it holds, such as 90d (default: until it is revoked)' },
  accept: {
    placeholder: 'FINGERPRINT',
    help: 'accept this certificate (SHA-256) of the cluster --name',
  },
} as const;

/** Options that are there or not. */
export const SWITCHES = {
  actions: { help: 'make an identity by which operators act in the cluster --name' },
  'insecure-listen': { help: 'allow other machines in without log-in' },
  size: { help: 'show what the history holds, and how big it will get' },
  json: { help: 'print JSON' },
  force: { help: 'replace FILE if it exists' },
} as const;

export type ValueName = keyof typeof VALUES;
export type SwitchName = keyof typeof SWITCHES;
export type OptionName = ValueName | SwitchName;

export function hasValue(name: OptionName): name is ValueName {
  return name in VALUES;
}

export type CommandInfo = {
  /** One word, or two: those that begin with the same word belong together. */
  name: string;
  summary: string;
  details: string;
  options: readonly OptionName[];
  /** What stands after the options. */
  operand?: {
    name: 'FILE' | 'TOKEN' | 'NAME' | 'CHANNEL';
    required: boolean;
    /** Options with which it need not be given all the same. */
    unless?: readonly OptionName[];
  };
};

/** Every command of `rollcall`. A new one joins here and in `main.ts`, which runs it. */
export const COMMANDS = [
  {
    name: 'start',
    summary: 'serve the dashboard',
    details:
      'Serves the dashboard of the configured clusters, or of a simulated one (DEMO) when none is configured.\n' +
      'Stop it with Ctrl-C or SIGTERM.',
    options: ['config', 'insecure-listen'],
  },
  {
    name: 'check',
    summary: 'check the settings without starting',
    details:
      'Reads the settings and says what `rollcall start` would do with them. It connects to nothing;\n' +
      '`rollcall doctor` does.',
    options: ['config', 'insecure-listen'],
  },
  {
    name: 'doctor',
    summary: 'check settings, connections, certificates and history',
    details:
      'Checks the settings, the files and who may use them, every member (name, TCP, TLS, certificate, trust, clock), what\n' +
      'the certificate may do, and the history. It says what it found and what to do, and changes nothing. It takes 10 s at\n' +
      'most, and Rollcall may be running. Exit code: 0 if nothing is worse than a note, 1 for a warning, 2 for a problem.\n' +
      'docs/doctor.md describes --json.',
    options: ['config', 'insecure-listen', 'json'],
  },
  {
    name: 'enroll',
    summary: 'add a cluster by a token',
    details:
      'On a member of the cluster, make a TOKEN with one of these:\n' +
      '\n' +
      '  lxc auth identity create tls/rollcall --group viewers     (LXD 5.21.3, 6.2 and later; docs/enrollment.md has the group)\n' +
      '  lxc config trust add --name rollcall --restricted\n' +
      '  incus config trust add rollcall --restricted\n' +
      '\n' +
      'Makes a key and a certificate, has the cluster trust the certificate, checks what it may read and change, and adds the\n' +
      'cluster to the settings file, with the key and the certificates next to it. With - as TOKEN, it is read from standard\n' +
      'input and does not stay in the history of the shell. A token works once.\n' +
      '\n' +
      'With --renew NAME, the cluster NAME of the settings gets a new key and certificate. If the old certificate has expired\n' +
      'or was removed, give a new TOKEN, too.\n' +
      '\n' +
      'With --accept FINGERPRINT --name NAME, Rollcall accepts another certificate of the cluster NAME, as after\n' +
      '"lxc cluster update-certificate". Its members must present exactly this one. First compare the fingerprint\n' +
      'with what "lxc info" (certificate_fingerprint) prints on a member.\n' +
      '\n' +
      'With --actions TOKEN --name NAME, operators can act in the cluster NAME of the settings: Rollcall gets a second\n' +
      'certificate, which it uses for nothing else. Make that TOKEN without --restricted. See docs/actions.md.',
    options: ['config', 'name', 'renew', 'accept', 'actions'],
    operand: { name: 'TOKEN', required: true, unless: ['renew', 'accept'] },
  },
  {
    name: 'passwd',
    summary: 'make the hash of a password, for the settings',
    details:
      'Asks for a password twice, or reads it from standard input if that is not a terminal, and prints the line "password"\n' +
      'for an account in access of the settings. The password itself is not stored.',
    options: [],
  },
  {
    name: 'token create',
    summary: 'make a token by which a program reads without a login',
    details:
      'Makes a token for the program NAME and prints it, this once: only its digest is kept. The program sends it as\n' +
      '"Authorization: Bearer TOKEN". Rollcall may be running. docs/access.md has examples.',
    options: ['config', 'role', 'clusters', 'expires'],
    operand: { name: 'NAME', required: true },
  },
  {
    name: 'token list',
    summary: 'say which tokens there are, and when they were last used',
    details: 'Lists the tokens of programs that are not revoked, with the hour of their last use.',
    options: ['config'],
  },
  {
    name: 'token revoke',
    summary: 'revoke the token of a program',
    details: 'Revokes the token NAME. A Rollcall that is running refuses it within seconds.',
    options: ['config'],
    operand: { name: 'NAME', required: true },
  },
  {
    name: 'alerts test',
    summary: 'send a test to those who get alerts',
    details:
      'Sends a test to all channels of "alerts" in the settings, or to CHANNEL, and says what became of it. Ends with 1 when one\n' +
      'did not take it. Rollcall need not be running.',
    options: ['config'],
    operand: { name: 'CHANNEL', required: false },
  },
  {
    name: 'service install',
    summary: 'run Rollcall as a systemd service',
    details:
      'Makes the user rollcall and the service rollcall.service, starts it, and has it start with the machine. It reads\n' +
      '/etc/rollcall/rollcall.yaml and keeps its data in /var/lib/rollcall. After an update of Rollcall run it again.',
    options: [],
  },
  {
    name: 'service remove',
    summary: 'stop and remove the service; settings and data stay',
    details:
      'Stops the service that "rollcall service install" made, and removes it. Settings and data stay.',
    options: [],
  },
  {
    name: 'history',
    summary: 'with --size, show what the history holds and how big it will get',
    details:
      'Works with the history, whether Rollcall runs or not.\n' +
      'With --size: how big it is, what it holds of each cluster and since when, and how big it will get by the time limits\n' +
      'in the settings, if things go on as before.',
    options: ['config', 'size', 'json'],
  },
  {
    name: 'history export',
    summary: 'write the whole history as lines of JSON',
    details:
      'Writes the whole history as lines of JSON, to FILE or to standard output: a header line, then one for each row.\n' +
      'Rollcall may be running. The file holds what the history holds: names, addresses, configuration.',
    options: ['config', 'cluster', 'force'],
    operand: { name: 'FILE', required: false },
  },
  {
    name: 'history import',
    summary: 'read an export into an empty history',
    details:
      'Reads an export where the settings have the history, which must be empty or not there yet. If anything in the file is\n' +
      'wrong, nothing is imported. Rollcall must not be running.',
    options: ['config'],
    operand: { name: 'FILE', required: true },
  },
  {
    name: 'history backup',
    summary: 'copy the history to a file',
    details:
      'Copies the history to FILE, as it is when the command begins. Rollcall may be running, and goes on recording.\n' +
      'To restore the copy, stop Rollcall and put it in the data directory.',
    options: ['config', 'force'],
    operand: { name: 'FILE', required: true },
  },
  {
    name: 'history move',
    summary: 'move the history from its file to PostgreSQL',
    details:
      'Copies the whole history from the data directory to a database of PostgreSQL, and checks that both hold the same.\n' +
      'Rollcall may be running, and goes on recording into the file. Run it again to add what was recorded since, or if it\n' +
      'was cut off. Then set "store" in the settings; docs/history.md has the steps.',
    options: ['config', 'to', 'password-file'],
  },
  {
    name: 'history check',
    summary: 'check the history for damage',
    details:
      'Reads the whole history and checks that it is consistent. If something is wrong, it says what, with exit code 1.\n' +
      'Rollcall may be running.',
    options: ['config'],
  },
] as const satisfies readonly CommandInfo[];

export type CommandName = (typeof COMMANDS)[number]['name'];
