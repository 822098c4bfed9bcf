/** Messages name a page of the manual by its path in the repository. This module finds it in the installation. */

import { existsSync } from 'node:fs';
import { findPackageJSON } from 'node:module';
import { dirname, join } from 'node:path';
import { INVOCATION } from './invocation.ts';

/** `directory` is null if the files are not installed, as on systems that exclude /usr/share/doc. */
export type Manual = { directory: string | null; isInContainer: boolean };

const DEBIAN_DIRECTORY = '/usr/share/doc/rollcall/docs';

export function findManual(root: string, cwd: string, exists: (path: string) => boolean): string | null {
  const found = [join(root, 'docs'), DEBIAN_DIRECTORY].find((each) => exists(join(each, 'setup.md')));
  return found === join(cwd, 'docs') ? 'docs' : (found ?? null);
}

const MANUAL: Manual = {
  directory: findManual(dirname(findPackageJSON(import.meta.url) ?? ''), process.cwd(), existsSync),
  isInContainer: INVOCATION.supervisor === 'container',
};

const PAGE = /(?<![\w/.-])docs\/([\w/-]+)\.md(#[\w-]+)?/g;

/** `escape` encodes each replacement, for text that is JSON. */
export function withManualPaths(
  text: string,
  escape: (text: string) => string = String,
  { directory, isInContainer }: Manual = MANUAL,
): string {
  return text.replaceAll(PAGE, (_match, page: string, anchor: string | undefined) => {
    if (directory === null) return `/docs/${page}${anchor ?? ''} in the dashboard`;
    // The anchor stands apart, so that the path can be copied into a command.
    const section = anchor === undefined ? '' : ` (${anchor})`;
    return escape(`${join(directory, `${page}.md`)}${isInContainer ? ' in the container' : ''}${section}`);
  });
}
