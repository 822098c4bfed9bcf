import type { MarkedToken, Token, Tokens } from 'marked';
import { Fragment, type ReactNode } from 'react';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { MarkdownTokens } from '#web/ui/MarkdownTokens.tsx';
import { ManualLink } from './components/ManualLink.tsx';
import { type ParsedPage, plainText } from './parse-page.ts';

type ArticleProps = {
  parsed: ParsedPage;
  /** Adapts the commands in a shell script to the installation. */
  adapt(script: string): string;
};

/** Renders a page of the manual as React elements. It never inserts HTML. */
export function Article(props: ArticleProps) {
  const { tokens, files } = props.parsed;
  return (
    <>
      {renderAll(tokens, props)}
      {files.map(({ name, anchor, text }) => (
        <Fragment key={anchor}>
          <Heading depth={2} anchor={anchor}>
            {name}
          </Heading>
          <CodeBlock text={text.trimEnd()} />
        </Fragment>
      ))}
    </>
  );
}

const CLASS_NAMES = { blockquote: 'pl-4', list: 'space-y-1.5 marker:text-faint', item: 'space-y-2 pl-1' };

const renderAll = (tokens: readonly Token[], props: ArticleProps): ReactNode => (
  <MarkdownTokens
    tokens={tokens}
    rules={{ classNames: CLASS_NAMES, renderOther: (token, children) => renderOther(token, children, props) }}
  />
);

function renderOther(token: MarkedToken, children: ReactNode, props: ArticleProps): ReactNode {
  const { parsed, adapt } = props;
  switch (token.type) {
    case 'del':
      return <del>{children}</del>;
    case 'heading':
      return (
        <Heading depth={token.depth} anchor={parsed.anchors.get(token) ?? ''}>
          {children}
        </Heading>
      );
    case 'table':
      return <Table table={token} {...props} />;
    case 'code':
      return <CodeBlock text={token.lang === 'sh' ? adapt(token.text) : token.text} />;
    case 'codespan':
      return <InlineCode text={adapt(token.text)} />;
    case 'link': {
      const target = parsed.links.get(token);
      if (target === undefined) return children;
      return (
        <ManualLink to={target} rel="noreferrer" look="inline">
          {children}
        </ManualLink>
      );
    }
    case 'def':
    case 'image':
      return null;
    default:
      return token.raw;
  }
}

function Heading({ depth, anchor, children }: { depth: number; anchor: string; children: ReactNode }) {
  const [Element, look] =
    depth === 2
      ? (['h2', 'mt-5 border-t border-line pt-6 text-xl'] as const)
      : depth === 3
        ? (['h3', 'mt-3 text-lg'] as const)
        : (['h4', 'mt-2'] as const);
  return (
    <Element id={anchor} className={`scroll-mt-28 font-semibold ${look}`}>
      <ManualLink to={`#${anchor}`} look="name">
        {children}
      </ManualLink>
    </Element>
  );
}

/** Shorter code is not wrapped, because a break after the dashes of an option changes how it reads. */
const MAX_UNWRAPPED = 28;

const InlineCode = ({ text }: { text: string }) => (
  <code
    className={`rounded-sm bg-hover px-1 font-mono text-[0.9em] ${text.length > MAX_UNWRAPPED ? '' : 'whitespace-nowrap'}`}
  >
    {text}
  </code>
);

const CodeBlock = ({ text }: { text: string }) => (
  <div className="flex items-start rounded-md border border-line bg-surface">
    <pre
      tabIndex={0}
      role="group"
      aria-label="Code"
      className="min-w-0 flex-1 overflow-x-auto px-4 py-3 font-mono text-sm leading-relaxed"
    >
      {text}
    </pre>
    <div className="shrink-0 p-2 print:hidden">
      <CopyButton text={text} label="Copy code" />
    </div>
  </div>
);

/** A cell with more characters than this gets a minimum width, so that it does not wrap after each word. */
const LONG_CELL = 40;

/** On a phone, each row is a stack of labeled values. The explicit roles keep it a table for screen readers. */
function Table({ table: { header, rows }, ...props }: ArticleProps & { table: Tokens.Table }) {
  const textOf = (cell: Tokens.TableCell): string => cell.tokens.map(plainText).join('');
  const labels = header.map(textOf);
  return (
    <div
      tabIndex={0}
      role="group"
      aria-label={`Table: ${labels.join(', ')}`}
      className="relative overflow-x-auto rounded-md border border-line bg-surface"
    >
      <table role="table" className="w-full text-left leading-normal max-sm:block">
        <thead role="rowgroup" className="text-sm text-soft max-sm:sr-only">
          <tr role="row">
            {header.map((cell, column) =>
              cell.text === '' ? (
                <td key={column} role="cell" />
              ) : (
                <th key={column} role="columnheader" scope="col" className="px-3 py-2 font-medium">
                  {renderAll(cell.tokens, props)}
                </th>
              ),
            )}
          </tr>
        </thead>
        <tbody role="rowgroup" className="max-sm:block">
          {rows.map((cells, row) => (
            <tr
              key={row}
              role="row"
              className="border-t border-line align-baseline max-sm:flex max-sm:flex-col max-sm:gap-1.5 max-sm:px-3 max-sm:py-2.5 max-sm:first:border-t-0"
            >
              {cells.map((cell, column) => (
                <td
                  key={column}
                  role="cell"
                  className={`max-sm:wrap-anywhere max-sm:first:font-medium sm:px-3 sm:py-2 ${textOf(cell).length > LONG_CELL ? 'sm:min-w-56' : ''}`}
                >
                  {cell.text !== '' && (
                    <span aria-hidden="true" className="block text-sm font-normal text-faint sm:hidden">
                      {labels[column]}
                    </span>
                  )}
                  {renderAll(cell.tokens, props)}
                </td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
