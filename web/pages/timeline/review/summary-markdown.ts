/** Formats a summary for pasting into a chat or an incident document. */
import type { Line } from '~domain/summary.ts';

/** Names can contain any character, so escape Markdown syntax and collapse line breaks. */
const plain = (text: string): string =>
  text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_[\]<>|#~]/g, (sign) => `\\${sign}`);

/** `heading` names the cluster and the time range. `link` is a permalink to the view. */
export function summaryMarkdown(heading: string, lines: readonly Line[], link: string): string {
  const told =
    lines.length === 0
      ? ['No events or data gaps in this time range.']
      : lines.map(({ text }) => `- ${plain(text)}`);
  return [`**${plain(heading)}**`, '', ...told, '', `<${link}>`, ''].join('\n');
}
