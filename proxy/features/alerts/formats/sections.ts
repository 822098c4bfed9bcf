/** Renders a message that consists of lists, as plain text and as HTML. */

import { truncate } from '#core/domain/text/truncate.ts';
import { escapeHtml } from '#core/http/page/fallback-html.ts';

type Part = { text: string; link: string | null; isStrong: boolean };
export type Line = { label: string | null; cluster: string | null; parts: readonly Part[] };
export type Section = { heading: string; lines: readonly Line[]; notes: readonly Line[] };

/** In bytes. Slack has the lowest limit, 3,000 characters, which include its escapes. */
const MAX_SIZE = { chat: 2800, email: 19_000 };
/** In bytes. With one line and one note each, three sections always fit. */
const MAX_LINE_SIZE = { chat: 400, email: 3000 };

const sizeOf = (text: string): number => Buffer.byteLength(text);

/** A line break from a cluster must not start a line that looks like Rollcall's own. */
function plainLine({ label, cluster, parts }: Line): string {
  const prefix = label === null ? '' : `• ${label}${cluster === null ? '' : ` (${cluster})`}: `;
  return (prefix + parts.map(({ text }) => text).join('')).replaceAll(/[\p{Cc}\p{Zl}\p{Zp}]+/gu, ' ');
}

/** Shortens the longest lists until the text fits, because a format would cut off the last section. */
export function textOf(sections: readonly Section[], medium: keyof typeof MAX_SIZE): string {
  const shorten = (line: Line): string => truncate(plainLine(line), MAX_LINE_SIZE[medium], sizeOf);
  const listOf = (lines: readonly Line[], max: number): string[] => [
    ...lines.slice(0, max).map(shorten),
    ...(lines.length > max ? [`… and ${lines.length - max} more`] : []),
  ];
  for (let max = Math.max(...sections.flatMap(({ lines, notes }) => [lines.length, notes.length])); ; max--) {
    const text = sections
      .map(({ heading, lines, notes }) => [heading, ...listOf(lines, max), ...listOf(notes, max)].join('\n'))
      .join('\n\n');
    // The empty lines set the text off from the title and the link.
    if (max <= 1 || sizeOf(text) <= MAX_SIZE[medium]) return medium === 'email' ? `\n${text}\n` : text;
  }
}

function partHtml({ text, link, isStrong }: Part): string {
  const html = isStrong ? `<strong>${escapeHtml(text)}</strong>` : escapeHtml(text);
  return link === null ? html : `<a href="${escapeHtml(link)}">${html}</a>`;
}

function rowHtml({ label, cluster, parts }: Line): string {
  const html = (cluster === null ? '' : `${escapeHtml(cluster)}: `) + parts.map(partHtml).join('');
  return label === null
    ? `<tr><td colspan="2" style="padding:2px 0">${html}</td></tr>`
    : `<tr valign="top"><td style="padding:2px 16px 2px 0;white-space:nowrap">${escapeHtml(label)}</td><td style="padding:2px 0">${html}</td></tr>`;
}

export const htmlOf = (sections: readonly Section[]): string[] =>
  sections.flatMap(({ heading, lines, notes }) => [
    `<h2 style="margin:16px 0 4px;font-size:16px">${escapeHtml(heading)}</h2>`,
    '<table role="presentation" cellspacing="0" cellpadding="0">',
    ...[...lines, ...notes].map(rowHtml),
    '</table>',
  ]);
