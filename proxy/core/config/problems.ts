/**
 * A configuration error or warning. Pass values through `quote`, so that messages never contain key material.
 */
export type Problem = {
  /** The source of the option, such as `rollcall.yaml:7`, `environment` or `command line`. */
  where: string;
  /**
   * The option's name, such as `clusters[0].clientKey` or `LXD_CLIENT_KEY`. Empty if the problem concerns the
   * whole file.
   */
  key: string;
  /** Describes the problem, including the invalid value. */
  what: string;
  /** The suggested fix, as an imperative. */
  remedy: string;
  /** Set if the warning is about a host name that the HTTPS certificate does not cover. */
  uncoveredHost?: string;
};

export type ConfigLocation = Pick<Problem, 'where' | 'key'>;

/** Collects errors and warnings, so that they can all be reported at once. */
export class ConfigDiagnostics {
  readonly problems: Problem[] = [];
  readonly warnings: Problem[] = [];

  /** Records an error that prevents startup. */
  problem(spot: ConfigLocation, what: string, remedy: string): void {
    this.problems.push({ ...spot, what, remedy });
  }

  warning(spot: ConfigLocation, what: string, remedy: string, about?: Pick<Problem, 'uncoveredHost'>): void {
    this.warnings.push({ ...spot, what, remedy, ...about });
  }
}

export function formatProblem({ where, key, what, remedy }: Problem): string {
  return `${key === '' ? where : `${where}: ${key}`}: ${what}; ${remedy}`;
}

/** Matches the values that a message quotes. Greedy, because a value can contain quotation marks. */
export const QUOTED = /".*"/s;
export const HIDDEN = '(value not shown)';

const MAX_QUOTED_LENGTH = 120;
const LIKE_KEY_MATERIAL = /-----|^[A-Za-z0-9+/=_-]{48,}$|[^\x20-\x7e\u00a0-\uffff]/;

/** Whether the text could be all or part of a private key that was pasted by mistake. */
export const isLikeKeyMaterial = (text: string): boolean => LIKE_KEY_MATERIAL.test(text);

/** Quotes a value for an error message. Hides pasted key material and passwords in URLs. */
export function quote(value: string): string {
  if (value.length > MAX_QUOTED_LENGTH || isLikeKeyMaterial(value)) return HIDDEN;
  return `"${value.replace(/\/\/[^/]*@/, '//***@')}"`;
}
