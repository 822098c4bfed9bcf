/**
 * Edits `access.accounts` in the text of a configuration file. Only the lines of the account change, unless the
 * section uses brackets. Every edit is parsed again and compared with the intended result.
 */
import { isDeepStrictEqual } from 'node:util';
import { type Document, isCollection, isMap, isNode, isScalar, isSeq, parseDocument, stringify } from 'yaml';
import { z } from 'zod';
import { type Result, err, ok } from '../util/result.ts';

export type AccountEntry = { name: string; password: string; role: string; clusters?: string[] };

const ACCOUNTS = ['access', 'accounts'] as const;
const NEW_FILE = '# Rollcall configuration; see docs/configuration.md.\n';

/** In the failsafe schema, a key without a value is an empty string. */
const orEmpty = <T extends z.ZodType>(schema: T) =>
  z.preprocess((value) => (value === '' || value === null ? undefined : value), schema.optional());
const ListedAccount = z.object({
  name: z.string().trim().default(''),
  role: z.string().default(''),
  clusters: orEmpty(z.union([z.array(z.string()), z.string().transform((key) => [key])])),
});
export type ListedAccount = z.infer<typeof ListedAccount>;
const Content = orEmpty(
  z.object({ access: orEmpty(z.object({ accounts: orEmpty(z.array(ListedAccount)) })) }),
);

const parse = (text: string): Document => parseDocument(text, { schema: 'failsafe', prettyErrors: false });

/** Returns undefined if the text is not valid YAML. */
function contentOf(text: string): unknown {
  const document = parse(text);
  try {
    return document.errors.length > 0 ? undefined : document.toJS();
  } catch {
    // An alias is undefined or expands to too much data.
    return undefined;
  }
}

/** Lists the accounts. The other functions require a text that this one accepts. */
export function accountsIn(text: string): Result<ListedAccount[], string> {
  const content = contentOf(text);
  if (content === undefined) return err('is not valid YAML');
  const read = Content.safeParse(content);
  if (read.success) return ok(read.data?.access?.accounts ?? []);
  const path = read.error.issues[0]?.path.join('.') ?? '';
  return err(path === '' ? 'is not a YAML map' : `has an invalid value at ${path}`);
}

/** Whether users can log in without a local account. */
export const hasOtherLogin = (text: string): boolean =>
  ['oidc', 'header'].some((method) => parse(text).hasIn(['access', method]));

/** The edits return null if the result would differ from the intended one, for example because of an alias. */
export function withAccount(text: string, account: AccountEntry): string | null {
  const original = text.trim() === '' ? NEW_FILE : text;
  return edit(original, insertAccount, (document) => {
    if (!isMap(document.contents)) document.contents = document.createNode({});
    if (isEmpty(document.get('access'))) document.set('access', document.createNode({}));
    if (isEmpty(document.getIn(ACCOUNTS))) document.setIn(ACCOUNTS, document.createNode([]));
    document.addIn(ACCOUNTS, document.createNode(account));
  });

  function insertAccount(source: string, { contents: root }: Document): string {
    const insert = (offset: number, column: number, value: unknown): string => {
      const lines = stringify(value, { lineWidth: 0 }).replaceAll(/^(?=.)/gm, ' '.repeat(column));
      return source.slice(0, offset) + lines.replaceAll('\n', lineEndingOf(source)) + source.slice(offset);
    };
    const access = pairOf(root, 'access');
    const accounts = pairOf(access?.value, 'accounts');
    if (access === undefined)
      return insert(source.length, isMap(root) ? columnOf(source, root) : 0, {
        access: { accounts: [account] },
      });
    const parent = accounts ?? access;
    const value = accounts === undefined ? { accounts: [account] } : [account];
    return isCollection(parent.value)
      ? insert(lineEnd(source, parent.value), columnOf(source, parent.value), value)
      : insert(lineEnd(source, parent.key), columnOf(source, parent.key) + 2, value);
  }
}

/** Also removes the `accounts` key with its last account. */
export function withoutAccount(text: string, index: number): string | null {
  const accounts = pairOf(parse(text).get('access'), 'accounts');
  const isLast = isSeq(accounts?.value) && accounts.value.items.length === 1;
  return edit(
    text,
    (source, document) => {
      const item = document.getIn([...ACCOUNTS, index], true);
      const first = startOf(isLast ? accounts?.key : item);
      return source.slice(0, lineStart(source, first)) + source.slice(lineEnd(source, item));
    },
    (document) => document.deleteIn(isLast ? ACCOUNTS : [...ACCOUNTS, index]),
  );
}

export function withPassword(text: string, index: number, hash: string): string | null {
  const path = [...ACCOUNTS, index, 'password'];
  return edit(
    text,
    (source, document) => {
      const old = document.getIn(path, true);
      if (!isScalar(old) || !old.range) return source;
      // A hash contains commas, which end a plain value between brackets.
      const account = document.getIn(path.slice(0, -1));
      const isPlain = old.type === 'PLAIN' && !(isMap(account) && account.flow === true);
      return source.slice(0, old.range[0]) + (isPlain ? hash : `"${hash}"`) + source.slice(old.range[1]);
    },
    (document) => document.setIn(path, document.createNode(hash)),
  );
}

/** Prefers `splice`, which leaves the other lines untouched. `change` defines the intended result. */
function edit(
  text: string,
  splice: (source: string, document: Document) => string,
  change: (document: Document) => void,
): string | null {
  const lineEnding = lineEndingOf(text);
  const source = text.endsWith('\n') ? text : text + lineEnding;
  const changed = parse(source.replaceAll('\r\n', '\n'));
  let rewritten: string;
  try {
    change(changed);
    rewritten = changed.toString({ lineWidth: 0, flowCollectionPadding: /[[{] /.test(text) });
  } catch {
    // The path leads through an alias, or the change removes an anchor that is still used.
    return null;
  }
  const intended: unknown = changed.toJS();
  const candidates = [splice(source, parse(source)), rewritten.replaceAll('\n', lineEnding)];
  return candidates.find((candidate) => isDeepStrictEqual(contentOf(candidate), intended)) ?? null;
}

const isEmpty = (value: unknown): boolean => value === undefined || value === null || value === '';
const lineEndingOf = (text: string): string => /\r?\n/.exec(text)?.[0] ?? '\n';
const pairOf = (map: unknown, name: string) =>
  isMap(map) ? map.items.find(({ key }) => isScalar(key) && key.value === name) : undefined;
const startOf = (node: unknown): number => (isNode(node) ? (node.range?.[0] ?? 0) : 0);
const lineStart = (text: string, offset: number): number => text.slice(0, offset).lastIndexOf('\n') + 1;
const columnOf = (text: string, node: unknown): number => startOf(node) - lineStart(text, startOf(node));

/** The offset after the line of a node's last value. The range of a block would include the comments below it. */
function lineEnd(text: string, node: unknown): number {
  if (isMap(node) && node.flow !== true) return lineEnd(text, node.items.at(-1)?.value);
  if (isSeq(node) && node.flow !== true) return lineEnd(text, node.items.at(-1));
  return text.indexOf('\n', isNode(node) ? (node.range?.[1] ?? 1) - 1 : 0) + 1;
}
