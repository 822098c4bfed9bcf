import type { z } from 'zod';
import type { ConfiguredPath } from './files.ts';
import type { ConfigDiagnostics, ConfigLocation } from './problems.ts';

/** The path to an option, such as `['clusters', 0, 'name']`. */
export type SettingPath = readonly PropertyKey[];

/** The configuration file or the environment. */
export type ConfigOrigin = {
  from: 'file' | 'environment';
  /** Base directory for relative paths. */
  directory: string;
  /** Returns a map, list or string, or undefined if the option is not set. */
  value(path: SettingPath): unknown;
  /** Returns the location of an option, or of its parent if the option is missing. */
  spot(path: SettingPath): ConfigLocation;
};

type Key<Options extends z.ZodObject> = keyof Options['shape'] & string;

/** Even a required option can be missing or invalid, so only one with a default always has a value. */
type Value<Option> = z.output<Option> | (Option extends z.ZodDefault | z.ZodPrefault ? never : undefined);

/**
 * A map in the file or the environment. Its options are parsed one by one, so that an invalid one hides neither the
 * errors nor the values of the others, and one that the environment overrides is not checked.
 */
export class Section<Options extends z.ZodObject> {
  readonly origin: ConfigOrigin;
  readonly findings: ConfigDiagnostics;
  readonly #options: Options;
  readonly #path: SettingPath;

  constructor(options: Options, origin: ConfigOrigin, findings: ConfigDiagnostics, path: SettingPath = []) {
    this.origin = origin;
    this.findings = findings;
    this.#options = options;
    this.#path = path;
  }

  /** Whether the option is set, even to a value of the wrong type. */
  has(key: Key<Options>): boolean {
    return this.#value(key) !== undefined;
  }

  keys(): string[] {
    return Object.keys(this.origin.value(this.#path) ?? {});
  }

  /** Returns the map at `path`, even if it is unset. Without a path, returns a part of this map's options. */
  at<Inner extends z.ZodObject>(options: Inner, ...path: SettingPath): Section<Inner> {
    return new Section(options, this.origin, this.findings, [...this.#path, ...path]);
  }

  section<Inner extends z.ZodObject>(options: Inner, key: Key<Options>): Section<Inner> | undefined {
    return isMap(this.#value(key)) ? this.at(options, key) : undefined;
  }

  sections<Inner extends z.ZodObject>(options: Inner, key: Key<Options>): Section<Inner>[] {
    return itemsOf(this.#value(key)).flatMap((item, index) =>
      isMap(item) ? this.at(options, key, index) : [],
    );
  }

  /** Returns a single value as it is written. */
  text(key: Key<Options>): string | undefined {
    const value = this.#value(key);
    return typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined;
  }

  /**
   * Parses an option. An invalid value or list item is reported and treated as unset. Pass `schema` if the valid
   * values depend on other options.
   */
  get<K extends Key<Options>>(key: K): Value<Options['shape'][K]>;
  get<T>(key: Key<Options>, schema: z.ZodType<T>): T | undefined;
  get(key: string, schema: z.ZodType = this.#options.shape[key]): unknown {
    const value = this.#value(key);
    const { data, error } = schema.safeParse(value);
    if (error === undefined) return data;
    // `reportShape` has reported the other issues.
    for (const issue of error.issues.filter((each) => each.code === 'custom')) {
      const path = typeof value === 'string' ? [] : issue.path;
      this.problem(issue.message, String(issue.params?.['remedy']), key, ...path);
    }
    const items = itemsOf(value);
    const valid = items.filter((_, index) => error.issues.every(({ path }) => path[0] !== index));
    if (valid.length < items.length) return schema.safeParse(valid).data ?? [];
    return schema.safeParse(undefined).data;
  }

  /** Parses every option like `get`. */
  values(): { -readonly [K in keyof Options['shape']]: Value<Options['shape'][K]> };
  values(): object {
    return Object.fromEntries(Object.keys(this.#options.shape).map((key) => [key, this.get(key)]));
  }

  path(key: Key<Options>): ConfiguredPath | undefined {
    const path = this.text(key);
    return path === undefined ? undefined : { path, directory: this.origin.directory, spot: this.spot(key) };
  }

  spot(...path: SettingPath): ConfigLocation {
    return this.origin.spot([...this.#path, ...path]);
  }

  /** Reports an error at `path`, or on the whole map if `path` is empty. */
  problem(what: string, remedy: string, ...path: SettingPath): void {
    this.findings.problem(this.spot(...path), what, remedy);
  }

  #value(key: string): unknown {
    return this.origin.value([...this.#path, key]);
  }
}

const isMap = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const itemsOf = (value: unknown): unknown[] => (Array.isArray(value) ? value : []);

type WithoutUnset<T> = { [K in keyof T as undefined extends T[K] ? never : K]: T[K] } & {
  [K in keyof T as undefined extends T[K] ? K : never]?: Exclude<T[K], undefined>;
};

export function withoutUnset<T extends object>(values: T): WithoutUnset<T>;
export function withoutUnset(values: object): object {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== undefined));
}
