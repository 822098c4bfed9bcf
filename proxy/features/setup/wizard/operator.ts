/** Plans the first operator account. */

import { hashPassword } from '#core/auth/password-hash.ts';
import { parsePassword } from '#core/cli/passwd.ts';
import { parseAccountName } from '#core/config/options/auth.ts';
import { quote } from '#core/config/problems.ts';
import { type Parsed, invalid } from '#core/config/values.ts';
import type { Change } from './changes.ts';
import { type Setup, editConfig, readConfig, readOptionFile } from './context.ts';
import { ask } from './dialog.ts';

export async function planOperator(setup: Setup): Promise<Change[]> {
  const { access } = readConfig(setup);
  const accounts = access?.accounts ?? [];
  const operators = accounts.filter(({ role }) => role === 'operator').map((account) => account.name);
  const given = setup.given.values.operator?.trim().normalize('NFC');
  const hasOperator = operators.length > 0 || Boolean(access?.oidc ?? access?.header);
  if (given === undefined ? hasOperator : operators.includes(given)) return [];

  const name = await ask(setup.dialog, given, {
    message: 'User name of the first operator',
    flag: '--operator',
    fallback: 'admin',
    parse(text): Parsed<string> {
      const parsed = parseAccountName(text.trim());
      if (!parsed.ok) return parsed;
      if (parsed.value === '') return invalid('the name is empty', 'enter a name');
      const isTaken = accounts.some((account) => account.name === parsed.value);
      return isTaken ? invalid(`${quote(text)} is already a viewer`, 'choose another name') : parsed;
    },
  });
  const password = await askPassword(setup);
  return [
    {
      target: 'host',
      description: `Create the operator ${name}${access === null ? ' and require a login' : ''}`,
      isRequired: true,
      async apply() {
        const value = { name, password: await hashPassword(password), role: 'operator' };
        editConfig(setup, [{ append: ['access', 'accounts'], value }]);
        return `Created the operator ${name}.`;
      },
    },
  ];
}

async function askPassword(setup: Setup): Promise<string> {
  const { dialog } = setup;
  const given = readOptionFile(setup, 'operator-password-file');
  const question = {
    message: 'Password',
    flag: '--operator-password-file',
    isSecret: true,
    parse: parsePassword,
  };
  for (;;) {
    const password = await ask(dialog, given, question);
    if (password === (await ask(dialog, given, { ...question, message: 'Repeat the password' })))
      return password;
    dialog.warn('The passwords do not match.');
  }
}
