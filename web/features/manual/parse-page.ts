/** Parses a page of the manual, and rewrites its links for the app. */

import { type Token, type Tokens, lexer, walkTokens } from 'marked';
import { anchorGenerator } from '~domain/text/heading-anchors.ts';
import { type ManualPage, isManualPage } from '#web/lib/manual.ts';
import { readSource } from './sources.ts';

export type ParsedPage = {
  /** The content below the title. */
  tokens: Token[];
  /** The anchor of each heading, including the title. */
  anchors: Map<Token, string>;
  /** The target of each link that can be followed: a path in the app or an HTTPS URL. */
  links: Map<Token, string>;
  /** The example files that the page links to. They are shown at its end. */
  files: { name: string; anchor: string; text: string }[];
};

export function parsePage(page: ManualPage): ParsedPage {
  const path = readSource(`${page}.md`) === undefined ? `${page}/README.md` : `${page}.md`;
  const all = lexer(readSource(path) ?? '', { gfm: true });
  const parsed: ParsedPage = {
    tokens: all.filter((token) => !(token.type === 'heading' && token.depth === 1) && !isScreenshot(token)),
    anchors: new Map(),
    links: new Map(),
    files: [],
  };
  const nextAnchor = anchorGenerator();
  void walkTokens(all, (token) => {
    if (token.type === 'heading') parsed.anchors.set(token, nextAnchor(plainText(token)));
    if (token.type !== 'link') return;
    const target = resolveLink(token.href, path);
    if (target === null) return;
    if (typeof target === 'string') return void parsed.links.set(token, target);
    const anchor = `file-${target.name}`;
    if (!parsed.files.some((file) => file.anchor === anchor)) parsed.files.push({ ...target, anchor });
    parsed.links.set(token, `/docs/${page}#${anchor}`);
  });
  return parsed;
}

/** Returns a link target, an example file, or null if the target is not served. */
function resolveLink(href: string, from: string): string | { name: string; text: string } | null {
  const { protocol, pathname, hash } = new URL(href, `file:///docs/${from}`);
  if (protocol === 'https:') return href;
  if (protocol !== 'file:' || !pathname.startsWith('/docs/')) return null;
  const path = pathname.slice('/docs/'.length);
  if (path.endsWith('.md')) {
    const page = path.replace(/(?:\/README)?\.md$/, '');
    return isManualPage(page) ? `/docs/${page}${hash}` : null;
  }
  const text = readSource(path);
  return text === undefined ? null : { name: path.slice(path.lastIndexOf('/') + 1), text };
}

export function plainText(token: Token): string {
  if ('tokens' in token && token.tokens !== undefined) return token.tokens.map(plainText).join('');
  return 'text' in token ? token.text : '';
}

/** Screenshots would double the size of the package, and the reader has the app itself. */
function isScreenshot(token: Token): boolean {
  if (token.type === 'paragraph') return onlyImages(token.tokens ?? []);
  return (
    token.type === 'table' && token.rows.flat().every((cell: Tokens.TableCell) => onlyImages(cell.tokens))
  );
}

const onlyImages = (tokens: readonly Token[]): boolean =>
  tokens.every(({ type, raw }) => type === 'image' || raw.trim() === '');
