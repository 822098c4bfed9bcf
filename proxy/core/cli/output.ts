import { damageAdvice } from '../history/remedy.ts';
import { escapeControlCharacters } from '../util/escape-control-characters.ts';

/**
 * The result of a command, which `main.ts` prints. `stdout` and `stderr` are each empty or end with a
 * newline.
 */
export type Output = { exitCode: number; stdout: string; stderr: string };

/** Exit code 2 means an invalid configuration or command line, which a restart will not fix. */
export const EXIT = { ok: 0, failed: 1, wrongSettings: 2 } as const;

export const successOutput = (stdout: string, stderr = ''): Output => ({ exitCode: EXIT.ok, stdout, stderr });

export const errorOutput = (line: string, exitCode: number = EXIT.wrongSettings): Output => ({
  exitCode,
  stdout: '',
  stderr: `rollcall: ${escapeControlCharacters(line)}\n`,
});

export const failureOutput = (what: string, { kind, message }: { kind?: string; message: string }): Output =>
  errorOutput([`${what}: ${message}`, damageAdvice(kind) ?? []].flat().join('; '), EXIT.failed);

export const dataInUse = (dataDir: string, pid: number, remedy: string): Output =>
  errorOutput(`data: ${dataDir} is in use by process ${pid}; ${remedy}`);

export const noHistory = (file: string): Output =>
  errorOutput(
    `there is no history yet: ${file} does not exist; set the data directory with ROLLCALL_DATA or "data" in rollcall.yaml, or start Rollcall`,
  );
