/** Reads and edits `access.accounts` in the text of a configuration file. */

import { z } from 'zod';
import { type Result, err, ok } from '../util/result.ts';
import { type ConfigEdit, contentOf, editConfigText, valueAt } from './edit-file.ts';

export type AccountEntry = { name: string; password: string; role: string; clusters?: string[] };

const ACCOUNTS = ['access', 'accounts'] as const;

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
  ['oidc', 'header'].some((method) => valueAt(contentOf(text), ['access', method]) !== undefined);

/** The edits return null if the result would differ from the intended one, for example because of an alias. */
export const withAccount = (text: string, account: AccountEntry): string | null =>
  edited(text, { append: ACCOUNTS, value: account });

/** Also removes the `accounts` key with its last account. */
export function withoutAccount(text: string, index: number): string | null {
  const accounts = accountsIn(text);
  const isLast = accounts.ok && accounts.value.length === 1;
  return edited(text, { remove: isLast ? ACCOUNTS : [...ACCOUNTS, index] });
}

export const withPassword = (text: string, index: number, hash: string): string | null =>
  edited(text, { set: [...ACCOUNTS, index, 'password'], value: hash });

function edited(text: string, edit: ConfigEdit): string | null {
  const result = editConfigText(text, [edit]);
  return result.ok ? result.value : null;
}
