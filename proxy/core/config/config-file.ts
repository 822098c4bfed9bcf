import {
  type Document,
  type ErrorCode,
  isAlias,
  isCollection,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  LineCounter,
  parseDocument,
  visit,
  YAMLParseError,
} from 'yaml';
import type { Environment } from './environment.ts';
import { findLookAlike } from './look-alikes.ts';
import { type ConfigDiagnostics, quote } from './problems.ts';
import type { ConfigOrigin, SettingPath } from './section.ts';
import { type VariableUse, expandVariables } from './variables.ts';

/** A configuration file that is well-formed YAML. */
export type ConfigFile = ConfigOrigin & {
  /** Plain maps, lists and strings. In YAML's failsafe schema, every scalar is a string. Null for a blank file. */
  data: unknown;
  variables: VariableUse[];
};

/** The failsafe schema keeps values such as `on` or `1e5` as strings. */
export function parseYaml(text: string, lineCounter = new LineCounter()): Document.Parsed {
  // The library's check for duplicate keys is quadratic, and takes minutes on a large file of another program.
  const options = { schema: 'failsafe', merge: true, prettyErrors: false, uniqueKeys: false, lineCounter };
  const document = parseDocument(text, options);
  visit(document, {
    Map(_key, { items }) {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key)) continue;
        const offset = key.range?.[0] ?? 0;
        if (seen.has(key.value))
          document.errors.push(new YAMLParseError([offset, offset + 1], 'DUPLICATE_KEY', ''));
        seen.add(key.value);
      }
    },
  });
  return document;
}

/** The library's default of 100 would not let 100 clusters share their options. */
export const ALIAS_LIMIT = { maxAliasCount: 300 };

/** The parser needs about a kilobyte for each token. A configuration with 1,000 clusters has about 60,000. */
const MAX_TOKENS = 150_000;

function hasTooManyTokens(text: string): boolean {
  const tokens = new Lexer().lex(text);
  for (let count = 0; count <= MAX_TOKENS; count++) if (tokens.next().done) return false;
  return true;
}

/** Parses YAML, or reports the problems and returns null. `name` is the file name to use in messages. */
export function parseConfigFile(
  text: string,
  { name, directory, env }: { name: string; directory: string; env: Environment },
  findings: ConfigDiagnostics,
): ConfigFile | null {
  if (hasUnreadableLines(text)) {
    findings.problem({ where: name, key: '' }, UNREADABLE_LINES.what, UNREADABLE_LINES.remedy);
    return null;
  }
  const odd = findLookAlike(text);
  if (odd !== null) {
    const what = `has a ${odd.name} instead of a ${odd.plain}, probably copied from a web page`;
    findings.problem({ where: `${name}:${odd.line}`, key: '' }, what, `type a plain ${odd.plain}`);
    return null;
  }
  const fence = /^\s*```/.exec(text);
  if (fence !== null) {
    const line = fence[0].split('\n').length;
    const what = 'begins with ``` (a Markdown code fence)';
    findings.problem({ where: `${name}:${line}`, key: '' }, what, 'remove this line, and the one at the end');
    return null;
  }
  if (hasTooManyTokens(text)) {
    const what = 'has too many values to be a configuration of Rollcall';
    findings.problem({ where: name, key: '' }, what, 'check that this is the right file');
    return null;
  }
  const lines = new LineCounter();
  const document = parseYaml(text, lines);
  const spotAt = (offset: number): ReturnType<ConfigOrigin['spot']> => {
    const { line, col } = lines.linePos(offset);
    return { where: `${name}:${line}:${col}`, key: '' };
  };
  const { aliases, emptied } = findUnquoted(document);
  // Nodes after a syntax error are unreliable, whereas an unquoted * can itself cause the error.
  const patterns = aliases.filter((offset) => document.errors.every(({ pos }) => offset <= pos[0]));
  for (const offset of patterns)
    findings.problem(
      spotAt(offset),
      'a value that starts with * is a YAML alias, and its anchor is not defined',
      'quote the value, as in "*-tmp", or define the anchor above it',
    );
  if (patterns.length > 0) return null;
  for (const error of independentErrors(document.errors)) {
    findings.problem(
      spotAt(error.pos[0]),
      `not valid YAML: ${YAML_ERROR_MESSAGES[error.code]}`,
      'correct the line',
    );
  }
  if (document.errors.length > 0) return null;
  for (const offset of emptied)
    findings.warning(
      spotAt(offset),
      'YAML reads a value that starts with ! or & as empty',
      'quote the value',
    );

  const misused = findMisusedAlias(document);
  if (misused !== null) {
    findings.problem(spotAt(misused.offset), misused.what, misused.remedy);
    return null;
  }
  const plain = toPlain(document);
  if (plain === undefined) {
    findings.problem(
      { where: name, key: '' },
      'its YAML aliases expand to too much data',
      'replace the aliases with their values',
    );
    return null;
  }
  // A file with only comments has no options, whereas a blank one may have been truncated.
  const { data, uses } = expandVariables(text.trim() === '' ? null : withoutTemplates(plain || {}), env);
  return {
    data,
    variables: uses,
    from: 'file',
    directory,
    value: (path) =>
      path.reduce<unknown>((value, step) => Object.getOwnPropertyDescriptor(value ?? {}, step)?.value, data),
    spot: (path) => ({ where: `${name}:${lineOf(document, lines, path)}`, key: formatPath(path) }),
  };
}

/**
 * Keeps only the first syntax error, because later ones are usually caused by it. Duplicate key errors are
 * independent.
 */
function independentErrors(errors: Document.Parsed['errors']): Document.Parsed['errors'] {
  const first = errors.find(({ code }) => code !== 'DUPLICATE_KEY');
  return first === undefined ? errors : [first];
}

/** Returns the offsets of text that YAML takes for an alias (`*-tmp`), a tag (`!abc`) or an anchor (`&abc`). */
function findUnquoted(document: Document.Parsed): { aliases: number[]; emptied: number[] } {
  const [aliases, emptied]: [number[], number[]] = [[], []];
  const anchors = new Set<string | undefined>();
  visit(document, {
    Alias(_key, { source, range }) {
      if (!anchors.has(source)) aliases.push(range?.[0] ?? 0);
    },
    Value(_key, node) {
      anchors.add(node.anchor);
      const isEmpty = isScalar(node) && node.type === 'PLAIN' && node.source === '';
      if (isEmpty && (node.anchor ?? node.tag) !== undefined) emptied.push(node.range?.[0] ?? 0);
    },
  });
  return { aliases, emptied };
}

type MisusedAlias = { offset: number; what: string; remedy: string };

/** Finds an alias inside its own anchor, or a merge key (`<<`) whose value is not a map. */
function findMisusedAlias(document: Document.Parsed): MisusedAlias | null {
  const found: MisusedAlias[] = [];
  const resolved = (node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node);
  visit(document, {
    Alias(_key, alias, ancestors) {
      const anchored = ancestors.filter((node) => isCollection(node) && node.anchor === alias.source);
      if (!anchored.some((node) => node === resolved(alias))) return;
      const what = 'a YAML alias is inside the value that it refers to';
      found.push({ offset: alias.range?.[0] ?? 0, what, remedy: 'move the anchor to another value' });
    },
    Pair(_key, { key, value }) {
      if (!isScalar(key) || key.type !== 'PLAIN' || key.source !== '<<') return;
      const source = resolved(value);
      if ((isSeq(source) ? source.items : [source]).every((each) => isMap(resolved(each)))) return;
      const remedy = 'use the alias of a map, as in <<: *defaults';
      found.push({ offset: key.range?.[0] ?? 0, what: 'the value of << is not a map', remedy });
    },
  });
  return found[0] ?? null;
}

/** As in Docker Compose, top-level keys that start with `x-` only hold anchors. */
export const withoutTemplates = (data: unknown): unknown =>
  typeof data === 'object' && data !== null && !Array.isArray(data)
    ? Object.fromEntries(Object.entries(data).filter(([key]) => !key.startsWith('x-')))
    : data;

function toPlain(document: Document.Parsed): unknown {
  try {
    return document.toJS(ALIAS_LIMIT) ?? null;
  } catch (error) {
    if (error instanceof ReferenceError) return undefined;
    throw error;
  }
}

function lineOf(document: Document.Parsed, lines: LineCounter, path: SettingPath): number {
  let node: unknown = document.contents;
  let offset = document.contents?.range[0] ?? 0;
  for (const step of path) {
    if (isMap(node)) {
      const pair = node.items.find(({ key }) => isScalar(key) && key.value === step);
      if (pair === undefined) break;
      offset = (isScalar(pair.key) ? pair.key.range?.[0] : undefined) ?? offset;
      node = pair.value;
    } else if (isSeq(node)) {
      const item: unknown = node.items[Number(step)];
      offset = startOf(item) ?? offset;
      node = item;
    } else {
      break;
    }
  }
  return lines.linePos(offset).line;
}

function startOf(node: unknown): number | undefined {
  return isMap(node) || isSeq(node) || isScalar(node) ? node.range?.[0] : undefined;
}

function formatPath(path: SettingPath): string {
  return path
    .map((step) => (typeof step === 'number' ? `[${step}]` : `.${plainKey(step)}`))
    .join('')
    .replace(/^\./, '');
}

function plainKey(step: PropertyKey): string {
  return /^\w{1,40}$/.test(String(step)) ? String(step) : quote(String(step));
}

/**
 * These messages replace those of the YAML parser, which can quote the source text and so leak a private key.
 */
const YAML_ERROR_MESSAGES: Record<ErrorCode, string> = {
  ALIAS_PROPS: 'an alias (*) with properties of its own',
  BAD_ALIAS: 'an alias (*) or anchor (&) without a name; quote the value',
  BAD_COLLECTION_TYPE: 'a tag that does not fit the value',
  BAD_DIRECTIVE: 'an unknown directive (%)',
  BAD_DQ_ESCAPE: 'an unknown escape (\\) between double quotes',
  BAD_INDENT: 'wrong indentation',
  BAD_PROP_ORDER: 'an anchor or tag in the wrong place',
  BAD_SCALAR_START: 'a value that starts with a reserved character; quote it',
  BLOCK_AS_IMPLICIT_KEY: 'a nested map on the line of its key (is a value with ": " unquoted?)',
  BLOCK_IN_FLOW: 'an indented block between brackets',
  DUPLICATE_KEY: 'the same key twice',
  IMPOSSIBLE: 'text that cannot be parsed',
  KEY_OVER_1024_CHARS: 'a key that is far too long',
  MISSING_CHAR: 'a missing character (a space after ":" or "-", a closing quote or bracket, a comma)',
  MULTILINE_IMPLICIT_KEY: 'a key without ":" or one that spans lines',
  MULTIPLE_ANCHORS: 'two anchors on one value',
  MULTIPLE_DOCS: 'more than one document (---) in the file',
  MULTIPLE_TAGS: 'two tags on one value',
  NON_STRING_KEY: 'a key that is not text',
  RESOURCE_EXHAUSTION: 'nesting that is far too deep',
  TAB_AS_INDENT: 'a tab as indentation; use spaces',
  TAG_RESOLVE_FAILED: 'an unknown tag (!); quote the value',
  UNEXPECTED_TOKEN: 'an unexpected token (is a value with brackets or braces unquoted?)',
};

/** The parser does not end a line at a lone CR, so a comment would hide the rest of the file. */
export const hasUnreadableLines = (text: string): boolean => /\r[^\r\n]/.test(text) || text.includes('\0');

export const UNREADABLE_LINES = {
  what: 'has CR line endings or is UTF-16',
  remedy: 'save it as UTF-8, with LF or CRLF line endings',
} as const;
