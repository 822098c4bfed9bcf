import type { MarkedToken, Token } from 'marked';
import { Fragment, type ReactNode } from 'react';

/** The styles and rendering rules for one kind of document, such as notes or the manual. */
export type MarkdownRules = {
  classNames: Partial<Record<'blockquote' | 'list' | 'item', string>>;
  /** Renders everything except text, emphasis, quotes and lists. In particular, it decides which links are safe. */
  renderOther(token: MarkedToken, children: ReactNode): ReactNode;
};

/** Renders Markdown tokens as React elements. It never inserts HTML, and creates no links or images itself. */
export const MarkdownTokens = ({
  tokens,
  rules,
}: {
  tokens: readonly Token[];
  rules: MarkdownRules;
}): ReactNode =>
  tokens.map((token, index) => (
    <Fragment key={index}>{isKnown(token) && renderToken(token, rules)}</Fragment>
  ));

/** Only extensions add other token types, and none are registered. */
const isKnown = (_token: Token): _token is MarkedToken => true;

function renderToken(token: MarkedToken, rules: MarkdownRules): ReactNode {
  const { blockquote = '', list = '', item } = rules.classNames;
  const nested = token.type === 'list' ? token.items : 'tokens' in token ? token.tokens : undefined;
  const children = nested && <MarkdownTokens tokens={nested} rules={rules} />;
  switch (token.type) {
    case 'paragraph':
      return <p>{children}</p>;
    case 'blockquote':
      return <blockquote className={`border-l-2 border-edge text-soft ${blockquote}`}>{children}</blockquote>;
    case 'strong':
      return <strong className="font-semibold">{children}</strong>;
    case 'em':
      return <em>{children}</em>;
    case 'list':
      return token.ordered ? (
        <ol start={token.start === '' ? 1 : token.start} className={`list-decimal pl-6 ${list}`}>
          {children}
        </ol>
      ) : (
        <ul className={`list-disc pl-5 ${list}`}>{children}</ul>
      );
    case 'list_item':
      return <li className={item}>{children}</li>;
    case 'text':
    case 'escape':
      // The lexer resolves numeric character references, but leaves an ampersand encoded.
      return children ?? token.text.replaceAll('&amp;', '&');
    case 'space':
      return null;
    case 'br':
      return <br />;
    case 'hr':
      return <hr className="border-line" />;
    default:
      return rules.renderOther(token, children);
  }
}
