/** The questions and messages of `rollcall setup`, with and without a terminal. */

import type { Parsed } from '#core/config/values.ts';
import { escapeLines } from '#core/util/escape-control-characters.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { withManualPaths } from '#core/util/manual.ts';
import { EXIT_INTERRUPTED, SetupError, usageError } from './error.ts';

export type Question<T> = {
  message: string;
  /** The option that answers the question, as shown in errors. */
  flag: string;
  parse: (text: string) => Parsed<T>;
  /** Without a default, an answer is required. */
  fallback?: string;
  isSecret?: boolean;
};

export type Dialog = {
  isInteractive: boolean;
  text<T>(question: Question<T>): Promise<T>;
  /** `labels` maps each answer to its text. */
  select(message: string, labels: Readonly<Record<string, string>>, fallback: string): Promise<string>;
  confirm(message: string, fallback: boolean): Promise<boolean>;
  section(title: string, lines: readonly string[]): void;
  done(message: string): void;
  warn(message: string): void;
  close(message: string): void;
};

/** Messages can contain names and errors from a cluster. */
const printable = (text: string): string => escapeLines(withManualPaths(text));

export function parseAnswer<T>({ flag, parse }: Pick<Question<T>, 'flag' | 'parse'>, text: string): T {
  const parsed = parse(text);
  if (!parsed.ok) throw usageError(`${flag}: ${parsed.what}`, parsed.remedy);
  return parsed.value;
}

/** Asks only if the command line has no answer. */
export const ask = async <T>(dialog: Dialog, given: string | undefined, question: Question<T>): Promise<T> =>
  given === undefined ? dialog.text(question) : parseAnswer(question, given);

type Writer = { write(text: string): unknown };

/** Takes the default of every question. */
export function createPlainDialog(stdout: Writer, stderr: Writer): Dialog {
  const print = (text: string): void => void stdout.write(`${printable(text)}\n`);
  return {
    isInteractive: false,
    async text(question) {
      if (question.fallback !== undefined) return parseAnswer(question, question.fallback);
      throw usageError(
        `${question.flag} is missing`,
        `pass it, or run ${INVOCATION.command} setup in a terminal without --yes`,
      );
    },
    select: async (_message, _labels, fallback) => fallback,
    confirm: async (_message, fallback) => fallback,
    section: (title, lines) => print([`${title}:`, ...lines].join('\n  ')),
    done: print,
    warn: (message) => void stderr.write(`rollcall: ${printable(message)}\n`),
    close: print,
  };
}

export async function createTerminalDialog(): Promise<Dialog> {
  const prompts = await import('@clack/prompts');
  const answered = <T extends string | boolean>(answer: T | symbol): T => {
    if (typeof answer === 'symbol')
      throw new SetupError('setup was canceled; nothing was changed', EXIT_INTERRUPTED);
    return answer;
  };
  prompts.intro('Rollcall setup');
  return {
    isInteractive: true,
    async text(question) {
      const { parse, fallback = '', isSecret = false } = question;
      const message = printable(question.message);
      const validate = (text: string | undefined): string | undefined => {
        const parsed = parse(text || fallback);
        return parsed.ok ? undefined : printable(`${parsed.what}; ${parsed.remedy}`);
      };
      const answer = isSecret
        ? await prompts.password({ message, validate, clearOnError: true })
        : await prompts.text({ message, validate, placeholder: fallback, defaultValue: fallback });
      return parseAnswer(question, answered<string>(answer) || fallback);
    },
    async select(message, labels, initialValue) {
      const options = Object.entries(labels).map(([value, label]) => ({ value, label: printable(label) }));
      return answered<string>(await prompts.select({ message, options, initialValue }));
    },
    confirm: async (message, initialValue) =>
      answered<boolean>(await prompts.confirm({ message, initialValue })),
    section: (title, lines) => prompts.note(printable(lines.join('\n')), printable(title)),
    done: (message) => prompts.log.success(printable(message)),
    warn: (message) => prompts.log.error(printable(message)),
    close: (message) => prompts.outro(printable(message)),
  };
}
