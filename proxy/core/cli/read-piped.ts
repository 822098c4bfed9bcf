import { MAX_FILE_BYTES, NOT_UTF8, TOO_LARGE, decodeText, withoutFinalLines } from '../config/files.ts';
import { type Result, err, ok } from '../util/result.ts';

/** Reads a secret from a pipe or a redirected file, without the line breaks that `echo` and editors add. */
export async function readPiped(input: AsyncIterable<Buffer | string>): Promise<Result<string, string>> {
  const chunks: Buffer[] = [];
  let total = 0;
  for await (const chunk of input) {
    total += Buffer.byteLength(chunk);
    if (total > MAX_FILE_BYTES) return err(`cannot read standard input: ${TOO_LARGE}; pass only the secret`);
    chunks.push(Buffer.from(chunk));
  }
  try {
    return ok(withoutFinalLines(decodeText(Buffer.concat(chunks))));
  } catch {
    return err(`cannot read standard input: ${NOT_UTF8}`);
  }
}
