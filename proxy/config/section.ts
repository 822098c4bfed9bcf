import type { ConfiguredPath } from './files.ts';
import type { ConfigDiagnostics, ConfigLocation } from './problems.ts';
import type { Parsed } from './values.ts';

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

type Key<Shape> = keyof Shape & string;

/**
 * Reads the values of one configuration map and reports their errors. Values that do not match `Shape` are
 * treated as unset, because schema validation has already reported them.
 */
export class Section<Shape> {
  readonly origin: ConfigOrigin;
  readonly findings: ConfigDiagnostics;
  readonly #path: SettingPath;

  constructor(origin: ConfigOrigin, findings: ConfigDiagnostics, path: SettingPath = []) {
    this.origin = origin;
    this.findings = findings;
    this.#path = path;
  }

  /** Whether the option is set, even to a value of the wrong type. */
  has(key: Key<Shape>): boolean {
    return this.#value(key) !== undefined;
  }

  keys(): string[] {
    return Object.keys(this.origin.value(this.#path) ?? {});
  }

  section<K extends Key<Shape>>(key: K): Section<NonNullable<Shape[K]>> | undefined {
    return isMap(this.#value(key))
      ? new Section(this.origin, this.findings, [...this.#path, key])
      : undefined;
  }

  sections<K extends Key<Shape>>(key: K): Section<Item<Shape[K]>>[] {
    const list: unknown = this.#value(key);
    return (Array.isArray(list) ? list : []).flatMap((item, index) =>
      isMap(item) ? new Section<Item<Shape[K]>>(this.origin, this.findings, [...this.#path, key, index]) : [],
    );
  }

  text(key: Key<Shape>): string | undefined {
    return textOf(this.#value(key));
  }

  /** Parses a string option. Returns undefined if it is unset or invalid, and reports the latter. */
  read<T>(key: Key<Shape>, parse: (text: string) => Parsed<T>): T | undefined {
    const text = this.text(key);
    return text === undefined ? undefined : this.#parse(text, parse, key);
  }

  /** Parses a list of strings. Invalid items are reported and skipped. */
  list<T>(key: Key<Shape>, parse: (text: string) => Parsed<T>): T[] {
    const list: unknown = this.#value(key);
    return (Array.isArray(list) ? list : []).flatMap((item, index) => {
      // Tolerate a trailing comma, a common habit from other list formats.
      const text = textOf(item)?.replace(/,$/, '');
      return text === undefined ? [] : (this.#parse(text, parse, key, index) ?? []);
    });
  }

  path(key: Key<Shape>): ConfiguredPath | undefined {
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

  #parse<T>(text: string, parse: (text: string) => Parsed<T>, ...path: SettingPath): T | undefined {
    const parsed = parse(text);
    if (parsed.ok) return parsed.value;
    this.problem(parsed.what, parsed.remedy, ...path);
    return undefined;
  }
}

type Item<List> = NonNullable<List> extends readonly (infer Each)[] ? Each : never;

const isMap = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const textOf = (value: unknown): string | undefined =>
  typeof value === 'string' && value.trim() !== '' ? value.trim() : undefined;
