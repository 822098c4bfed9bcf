import { z } from 'zod';
import { type ConfigDiagnostics, quote } from './problems.ts';
import type { SettingPath } from './section.ts';
import type { ConfigFile } from './config-file.ts';
import { suggest } from '../domain/text/suggest.ts';

const text = z.string().trim().min(1);
const texts = z.array(text).min(1);
const textOrTexts = z.preprocess((value) => (typeof value === 'string' ? [value] : value), texts);

const ActionsSettings = z.strictObject({ clientCert: text, clientKey: text, withoutLogIn: text.optional() });

const LimitSettings = z.strictObject({ notice: text.optional(), degraded: text.optional() });

const ThresholdSettings = z.strictObject({
  pool: LimitSettings.optional(),
  pools: z.record(z.string(), LimitSettings).optional(),
  memory: LimitSettings.optional(),
  instanceMemory: text.optional(),
  instanceDisk: text.optional(),
  evacuated: text.optional(),
});

/** The options that alert channels and maintenance checks share. */
const HttpTargetSettings = z.strictObject({
  url: text.optional(),
  urlFile: text.optional(),
  user: text.optional(),
  userFile: text.optional(),
  password: text.optional(),
  passwordFile: text.optional(),
  token: text.optional(),
  tokenFile: text.optional(),
  ca: text.optional(),
});
export type HttpTargetSettings = z.infer<typeof HttpTargetSettings>;

const CheckSettings = z.strictObject({
  name: text,
  ...HttpTargetSettings.shape,
  timeout: text.optional(),
  interval: text.optional(),
  member: text.optional(),
});

const ClusterSettings = z.strictObject({
  name: text,
  id: text.optional(),
  endpoints: texts,
  clientCert: text,
  clientKey: text,
  serverCert: text.optional(),
  serverFingerprint: text.optional(),
  serverCa: text.optional(),
  serverName: text.optional(),
  members: z.record(z.string(), text).optional(),
  labels: z.record(z.string(), text).optional(),
  actions: ActionsSettings.optional(),
  metrics: z.strictObject({ clientCert: text, clientKey: text }).optional(),
  allowWriteAccess: text.optional(),
  ignore: texts.optional(),
  uiUrl: text.optional(),
  runsOn: text.optional(),
  watch: z.strictObject({ include: texts.optional(), exclude: texts.optional() }).optional(),
  visibleUserKeys: texts.optional(),
  thresholds: ThresholdSettings.optional(),
  healing: text.optional(),
  maintenance: z
    .strictObject({ checks: z.array(CheckSettings).min(1).optional(), wait: text.optional() })
    .optional(),
});

const KeepSettings = z.strictObject({
  changes: text.optional(),
  raw: text.optional(),
  minutes: text.optional(),
  quarters: text.optional(),
});

const HistorySettings = z.strictObject({ keep: KeepSettings.optional(), maxSize: text.optional() });

const StoreSettings = z.strictObject({ postgres: text, passwordFile: text.optional() });

const TlsSettings = z.strictObject({ cert: text, key: text });
const AccountSettings = z.strictObject({
  name: text,
  password: text,
  role: text,
  clusters: texts.optional(),
});

const OidcSettings = z.strictObject({
  issuer: text,
  clientId: text,
  clientSecretFile: text.optional(),
  tokenEndpointAuthMethod: text.optional(),
  label: text.optional(),
  scopes: texts.optional(),
  nameClaim: text.optional(),
  rolesClaim: text.optional(),
  roles: z.strictObject({ operator: texts.optional(), viewer: texts.optional() }),
});

const HeaderSettings = z.strictObject({
  name: text,
  groups: text.optional(),
  from: texts,
  operators: texts.optional(),
  operatorGroups: texts.optional(),
  viewers: texts.optional(),
  viewerGroups: texts.optional(),
  everyone: text.optional(),
});

const AccessSettings = z.strictObject({
  sessions: z.strictObject({ idle: text.optional(), longest: text.optional() }).optional(),
  accounts: z.array(AccountSettings).min(1).optional(),
  oidc: OidcSettings.optional(),
  header: HeaderSettings.optional(),
});

const ChannelSettings = z.strictObject({
  type: text,
  name: text.optional(),
  ...HttpTargetSettings.shape,
  secret: text.optional(),
  secretFile: text.optional(),
  to: textOrTexts.optional(),
  from: text.optional(),
  chat: text.optional(),
  topic: text.optional(),
  extraKinds: texts.optional(),
  levels: texts.optional(),
  clusters: texts.optional(),
  members: texts.optional(),
  projects: textOrTexts.optional(),
});

const AlertSettings = z.strictObject({
  channels: z.array(ChannelSettings).min(1).optional(),
  after: text.optional(),
  remind: text.optional(),
  alive: text.optional(),
  aliveFile: text.optional(),
});

const Settings = z.strictObject({
  listen: text.optional(),
  hosts: texts.optional(),
  tls: TlsSettings.optional(),
  publicUrl: text.optional(),
  trustedProxies: texts.optional(),
  access: AccessSettings.optional(),
  alerts: AlertSettings.optional(),
  timeZone: text.optional(),
  data: text.optional(),
  store: StoreSettings.optional(),
  clusters: z.array(ClusterSettings).min(1).optional(),
  intervals: z.strictObject({ rollCall: text.optional(), probe: text.optional() }).optional(),
  history: HistorySettings.optional(),
});

export type Settings = z.infer<typeof Settings>;

/** Reports unknown keys, missing keys and values of the wrong type. */
export function reportShape(file: ConfigFile, findings: ConfigDiagnostics): void {
  if (file.data === null) {
    findings.problem(file.spot([]), 'the file is empty', 'add clusters to it, or remove the file');
    return;
  }
  const issues = Settings.safeParse(file.data).error?.issues ?? [];
  // Report only the first issue per path, because zod can report one value as both the wrong type and too
  // short.
  const firstOf = new Map(issues.toReversed().map((issue) => [JSON.stringify(issue.path), issue]));
  for (const issue of issues) {
    if (firstOf.get(JSON.stringify(issue.path)) === issue) reportIssue(issue, file, findings);
  }
}

function reportIssue(issue: z.core.$ZodIssue, file: ConfigFile, findings: ConfigDiagnostics): void {
  if (issue.code === 'unrecognized_keys') {
    if (issue.keys.length > MAX_UNKNOWN_OPTIONS) {
      const what = `has ${issue.keys.length} unknown options`;
      findings.problem(file.spot(issue.path), what, 'check that this is a configuration file for Rollcall');
      return;
    }
    for (const key of issue.keys) {
      const known = keysAt(issue.path);
      const suggestion = suggest(key, known);
      const remedy = suggestion === undefined ? `use ${known.join(', ')}` : `did you mean ${suggestion}?`;
      findings.problem(file.spot([...issue.path, key]), UNKNOWN_OPTION, remedy);
    }
    return;
  }
  const spot = file.spot(issue.path);
  if (issue.code === 'too_small') {
    if (issue.origin === 'string') findings.problem(spot, 'is empty', 'give it a value or remove the line');
    else
      findings.problem(spot, 'is an empty list', EMPTY_LISTS.get(String(issue.path.at(-1))) ?? NO_ENDPOINT);
    return;
  }
  const value = file.value(issue.path);
  const expected = issue.code === 'invalid_type' ? (TYPE_LABELS.get(issue.expected) ?? A_MAP) : A_MAP;
  if (value === undefined) findings.problem(spot, 'is missing', `add ${expected}`);
  else findings.problem(spot, `is ${describe(value, issue.path)}`, `use ${expected}`);
}

const MAX_UNKNOWN_OPTIONS = 20;
export const UNKNOWN_OPTION = 'unknown option';
const NO_CLUSTER = 'add a cluster, or remove the line to run the demo';
const NO_ENDPOINT = 'list at least one member, such as https://10.0.0.1:8443';
const EMPTY_LISTS = new Map([
  ['clusters', NO_CLUSTER],
  ['channels', 'list at least one, with a type and a url'],
  ['checks', 'list at least one, with a name and a url, or remove maintenance'],
  ['to', 'list an email address'],
  ['extraKinds', 'list updated, flapping, acknowledged, reminder or maintenance, or remove the line'],
  ['levels', 'list degraded, critical or unknown, or remove the line'],
  ['projects', 'list a project name, or remove the line'],
  ['hosts', 'list a name, such as rollcall.example.org, or remove the line'],
  ['accounts', 'list at least one, with a name, a password and a role'],
  ['from', 'list the address of the reverse proxy, such as 127.0.0.1'],
  ...['operators', 'operatorGroups', 'viewers', 'viewerGroups', 'operator', 'viewer'].map(
    (key) => [key, 'list a name, or remove the line'] as const,
  ),
  ...['include', 'exclude'].map(
    (key) => [key, 'list a pattern, such as shop/db-*, or remove the line'] as const,
  ),
  ['scopes', 'list openid, or remove the line'],
  ['trustedProxies', 'list an IP address or CIDR range, such as 127.0.0.1, or remove the line'],
]);

const A_MAP = 'a map (lines of "key: value")';
const TYPE_LABELS = new Map<string, string>([
  ['string', 'a single value'],
  ['array', 'a list (lines that start with "- ")'],
]);

function describe(value: unknown, path: SettingPath): string {
  // A single value in place of a channel or check is probably its URL, which is a secret.
  const mayBeSecret = (path[0] === 'alerts' && path.length <= 3) || path[2] === 'maintenance';
  if (typeof value === 'string' && value !== '' && mayBeSecret) return 'a single value';
  if (typeof value === 'string') return value === '' ? 'empty' : `the single value ${quote(value)}`;
  return Array.isArray(value) ? 'a list' : 'a map';
}

/** Returns the keys that are allowed in the map at `path`. */
function keysAt(path: SettingPath): string[] {
  const schema = path.reduce<z.core.$ZodType | undefined>((at, step) => {
    const within = at instanceof z.ZodOptional ? at.unwrap() : at;
    if (within instanceof z.ZodArray) return within.element;
    if (within instanceof z.ZodRecord) return within.valueType;
    return within instanceof z.ZodObject ? within.shape[String(step)] : undefined;
  }, Settings);
  const map = schema instanceof z.ZodOptional ? schema.unwrap() : schema;
  return map instanceof z.ZodObject ? Object.keys(map.shape) : [];
}
