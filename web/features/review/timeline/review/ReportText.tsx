import { type MarkedToken, type Tokens, lexer } from 'marked';
import type { ReactNode } from 'react';
import { Markdown } from '#web/features/notes/Markdown.tsx';
import { type MarkdownRules, MarkdownTokens } from '#web/ui/MarkdownTokens.tsx';
import { TextAnchor } from '#web/ui/TextLink.tsx';

/** Limits the length of the page. */
const MAX_ROWS = 1000;

/** Renders the server's Markdown report. Its quotes are notes, which look as they do on the timeline. */
export const ReportText = ({ markdown }: { markdown: string }): ReactNode =>
  markdown.split('\n\n').map((block, index) =>
    block.startsWith('>') ? (
      <blockquote key={index} className="border-l-2 border-edge pl-3">
        <Markdown text={noteOf(block)} />
      </blockquote>
    ) : (
      <MarkdownTokens key={index} tokens={lexer(block)} rules={RULES} />
    ),
  );

/** Undoes the two ways in which the report keeps the HTML of a note from being rendered. */
function noteOf(quote: string): string {
  const text = quote.replaceAll(/^> ?/gm, '').trimEnd();
  return /^(`{4,})markdown\n([^]*)\n\1$/.exec(text)?.[2] ?? text.replaceAll('&lt;', '<');
}

const RULES: MarkdownRules = { classNames: {}, renderOther };

function renderOther(token: MarkedToken, children: ReactNode): ReactNode {
  switch (token.type) {
    case 'heading':
      return token.depth === 1 ? <h1>{children}</h1> : <h2>{children}</h2>;
    case 'table':
      return (
        <div tabIndex={0} role="group" aria-label="Table" className="overflow-x-auto">
          <Table {...token} />
        </div>
      );
    case 'codespan':
      return token.text;
    case 'link':
      // The server escapes all text from clusters and users, so every link in brackets is its own.
      return /^https?:/.test(token.href) && token.raw.startsWith('[') ? (
        <TextAnchor href={token.href}>{children}</TextAnchor>
      ) : (
        token.raw
      );
    default:
      return token.raw;
  }
}

const row = (Cell: 'th' | 'td', cells: readonly Tokens.TableCell[], key = 0): ReactNode => (
  <tr key={key}>
    {cells.map(({ tokens }, column) => (
      <Cell key={column}>
        <MarkdownTokens tokens={tokens} rules={RULES} />
      </Cell>
    ))}
  </tr>
);

const Table = ({ header, rows }: Tokens.Table) => (
  <>
    <table>
      <thead>{row('th', header)}</thead>
      <tbody>{rows.slice(0, MAX_ROWS).map((cells, index) => row('td', cells, index))}</tbody>
    </table>
    {rows.length > MAX_ROWS && (
      <p>
        Showing the first {MAX_ROWS} of {rows.length} rows. Download the report for the full list.
      </p>
    )}
  </>
);
