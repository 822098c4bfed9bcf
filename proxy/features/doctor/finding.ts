/**
 * A `note` needs no action now, a `warning` may cause a failure later, and a `problem` is a current failure.
 */
export const LEVELS = ['ok', 'note', 'warning', 'problem'] as const;
export type Level = (typeof LEVELS)[number];

/** All checks, in report order. They are described in docs/troubleshooting.md. */
export const CHECKS = [
  'settings',
  'public-url',
  'files',
  'data',
  'lock',
  'history',
  'retention',
  'proxies',
  'disk',
  'dns',
  'tcp',
  'tls',
  'pin',
  'trust',
  'identity',
  'round-trip',
  'clock',
  'members',
  'extensions',
  'rights',
  'actions',
  'metrics',
  'ceph',
  'names',
  'client-certificate',
  'metrics-certificate',
  'cluster-certificate',
  'https-certificate',
  'provider',
  'time',
] as const;
export type Check = (typeof CHECKS)[number];

export type Finding = {
  check: Check;
  /** The file, option, cluster or server that was checked, such as `prod https://10.0.0.1:8443`. */
  subject: string;
  /** Null if the finding is not specific to one cluster. */
  cluster: string | null;
  finding: Level;
  /** A short description. May contain untrusted text from a server. */
  what: string;
  /** The suggested fix, as an imperative. Null if no action is needed. */
  remedy: string | null;
  /** Measurements. Each name ends with its unit: `skewMs`, `freeBytes`. */
  figures: Readonly<Record<string, number>>;
};

export type FindingReporter = {
  ok(check: Check, what: string, figures?: Finding['figures']): Finding;
  note(check: Check, what: string, remedy: string | null, figures?: Finding['figures']): Finding;
  warning(check: Check, what: string, remedy: string, figures?: Finding['figures']): Finding;
  problem(check: Check, what: string, remedy: string, figures?: Finding['figures']): Finding;
};

export function reporterFor(subject: string, cluster: string | null = null): FindingReporter {
  const atLevel =
    (finding: Level) =>
    (check: Check, what: string, remedy: string | null, figures: Finding['figures'] = {}): Finding => ({
      check,
      subject,
      cluster,
      finding,
      what,
      remedy,
      figures,
    });
  return {
    ok: (check, what, figures) => atLevel('ok')(check, what, null, figures),
    note: atLevel('note'),
    warning: atLevel('warning'),
    problem: atLevel('problem'),
  };
}

/** Returns the most severe level, or `ok` if there are no findings. */
export const worstOf = (findings: readonly Finding[]): Level =>
  LEVELS.findLast((level) => findings.some(({ finding }) => finding === level)) ?? 'ok';
