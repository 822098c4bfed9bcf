/**
 * The editor for the configuration file. Only the affected lines change. Every edit is parsed again and compared
 * with the intended data, so it cannot alter another setting.
 */

import { existsSync, readFileSync } from 'node:fs';
import { isDeepStrictEqual } from 'node:util';
import { stringify } from 'yaml';
import { type Result, err, ok } from '../util/result.ts';
import { followLinks, replaceFile } from '../util/write-file.ts';
import {
  ALIAS_LIMIT,
  UNREADABLE_LINES,
  hasUnreadableLines,
  parseYaml,
  withoutTemplates,
} from './config-file.ts';
import { readText, systemFiles } from './files.ts';
import { expandVariables, unexpand } from './variables.ts';
import { type KeyPath, spliceRemove, spliceSet } from './yaml-splice.ts';

/** Missing sections are created. Appending to a single value turns it into a list. Removing nothing is allowed. */
export type ConfigEdit =
  | { set: KeyPath; value: unknown }
  | { append: KeyPath; value: unknown }
  | { remove: KeyPath };

const NEW_FILE = '# Rollcall configuration; see /docs/configuration in the dashboard.\n';

/** Applies all edits or none, and creates the file if necessary. Returns whether it changed, or an error message. */
export function editConfigFile(path: string, edits: readonly ConfigEdit[]): Result<boolean, string> {
  const file = readText(systemFiles, path, path);
  if (!file.ok && !file.missing) return err([file.what, file.remedy].filter(Boolean).join('; '));
  const text = file.ok ? file.text : '';
  const edited = editConfigText(text, edits);
  if (!edited.ok) return err(`${path} ${edited.error}`);
  return edited.value === text ? ok(false) : saveConfigText(path, edited.value);
}

/** Saves the result of `editConfigText`, preserving symbolic links and the file's mode, owner and BOM. */
export function saveConfigText(path: string, text: string): Result<true, string> {
  if (hasUnreadableLines(text)) return err(`${path} ${UNREADABLE_LINES.what}; ${UNREADABLE_LINES.remedy}`);
  try {
    const hasBom = existsSync(path) && readFileSync(path, 'utf8').startsWith('\ufeff');
    replaceFile(followLinks(path), hasBom ? `\ufeff${text}` : text);
    return ok(true);
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? String(error.code) : 'unknown error';
    return err(
      `${path} could not be written (${code}); check that its directory exists and that you can write to it`,
    );
  }
}

/** Returns the edited text, or an error message that follows the file name. */
export function editConfigText(text: string, edits: readonly ConfigEdit[]): Result<string, string> {
  return edits.reduce<Result<string, string>>(
    (last, edit) => (last.ok ? applyEdit(last.value, edit) : last),
    ok(text),
  );
}

/**
 * Returns plain data in which every scalar is a string, or undefined if the text is not valid YAML. Variables are
 * expanded. An edit that keeps such a string writes its variables again.
 */
export const contentOf = (text: string): unknown =>
  expandVariables(withoutTemplates(writtenContentOf(text)), process.env).data;

function writtenContentOf(text: string): unknown {
  const document = parseYaml(text);
  try {
    // Cloning through JSON rejects an alias that contains itself.
    return document.errors.length > 0
      ? undefined
      : JSON.parse(JSON.stringify(document.toJS(ALIAS_LIMIT) || {}));
  } catch {
    // An alias is undefined, cannot be merged or expands to too much data.
    return undefined;
  }
}

function applyEdit(text: string, edit: ConfigEdit): Result<string, string> {
  const content = writtenContentOf(text);
  if (content === undefined) return err('is not valid YAML');
  const { path, value } = assignmentOf(content, edit);
  const parsedValue = value === undefined ? undefined : valueAt(writtenContentOf(stringify([value])), [0]);
  if (isDeepStrictEqual(valueAt(content, path), parsedValue)) return ok(text);
  const source = text.trim() === '' ? NEW_FILE : text;
  const edited = value === undefined ? spliceRemove(source, path) : spliceSet(source, path, value);
  return edited !== null && isDeepStrictEqual(writtenContentOf(edited), assign(content, path, parsedValue))
    ? ok(edited)
    : err(`has a YAML anchor, an alias or an unexpected value at ${path.join('.')}; edit it by hand`);
}

/** An undefined value stands for removal. */
function assignmentOf(content: unknown, edit: ConfigEdit): { path: KeyPath; value: unknown } {
  if ('remove' in edit) return { path: edit.remove, value: undefined };
  if ('set' in edit)
    return { path: edit.set, value: unexpand(edit.value, valueAt(content, edit.set), process.env) };
  const value = unexpand(edit.value, undefined, process.env);
  const old = valueAt(content, edit.append) ?? '';
  if (Array.isArray(old)) return { path: [...edit.append, old.length], value };
  return { path: edit.append, value: old === '' ? [value] : [old, value] };
}

const entriesOf = (data: unknown): Map<string, unknown> =>
  new Map(typeof data === 'object' && data !== null ? Object.entries(data) : []);

export const valueAt = (content: unknown, path: KeyPath): unknown =>
  path.reduce((data, step) => entriesOf(data).get(String(step)), content);

function assign(data: unknown, [step, ...rest]: KeyPath, value: unknown): unknown {
  if (step === undefined) return value;
  const entries = entriesOf(data);
  const child = assign(entries.get(String(step)), rest, value);
  if (child === undefined) entries.delete(String(step));
  else entries.set(String(step), child);
  return typeof step === 'number' ? [...entries.values()] : Object.fromEntries(entries);
}
