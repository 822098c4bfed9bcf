import { type MarkedToken, type Token, type Tokens, lexer } from 'marked';
import { Fragment, type ReactNode, useMemo } from 'react';

/**
 * Renders Markdown, preserving line breaks. Raw HTML is shown as text, and only HTTP and HTTPS links are
 * allowed.
 */
export function Markdown({ text }: { text: string }) {
  const tokens = useMemo(() => tokensOf(text), [text]);
  return (
    <div dir="auto" className="flex flex-col gap-2 text-pretty">
      {tokens === null ? <p className="whitespace-pre-wrap">{text}</p> : <TokenList tokens={tokens} />}
    </div>
  );
}

/** Returns null if the lexer throws, for example on very deeply nested blockquotes. */
function tokensOf(text: string): readonly Token[] | null {
  try {
    return lexer(text, { gfm: true, breaks: true });
  } catch {
    return null;
  }
}

const TokenList = ({ tokens }: { tokens: readonly Token[] }): ReactNode =>
  tokens.map((token, index) => (
    <Fragment key={index}>{isKnown(token) ? elementOf(token) : token.raw}</Fragment>
  ));

/** Only extensions add other token types, and none are registered. */
const isKnown = (_token: Token): _token is MarkedToken => true;

/** The HTML tag and class names for tokens that map directly to an element. */
const ELEMENTS = {
  paragraph: ['p', ''],
  heading: ['h4', 'font-semibold'],
  blockquote: ['blockquote', 'flex flex-col gap-2 border-l-2 border-edge pl-3 text-soft'],
  strong: ['strong', 'font-semibold'],
  em: ['em', ''],
  list_item: ['li', ''],
} as const;

function elementOf(token: MarkedToken): ReactNode {
  switch (token.type) {
    case 'paragraph':
    case 'heading':
    case 'blockquote':
    case 'strong':
    case 'em':
    case 'list_item': {
      const [Element, className] = ELEMENTS[token.type];
      return (
        <Element className={className}>
          <TokenList tokens={token.tokens} />
        </Element>
      );
    }
    case 'list':
      return token.ordered ? (
        <ol start={token.start === '' ? 1 : token.start} className="list-decimal pl-6">
          <TokenList tokens={token.items} />
        </ol>
      ) : (
        <ul className="list-disc pl-5">
          <TokenList tokens={token.items} />
        </ul>
      );
    case 'code':
      return (
        <pre
          tabIndex={0}
          role="group"
          aria-label="Code"
          className="overflow-x-auto rounded-sm border border-line bg-sunken px-3 py-2 font-mono text-sm"
        >
          {token.text}
        </pre>
      );
    case 'codespan':
      return <code className="rounded-sm bg-hover px-1 font-mono text-sm">{token.text}</code>;
    case 'text':
      return token.tokens === undefined ? token.text : <TokenList tokens={token.tokens} />;
    case 'escape':
      return token.text;
    case 'space':
      return null;
    case 'br':
      return <br />;
    case 'hr':
      return <hr className="border-line" />;
    case 'link':
      return (
        <WebLink link={token}>
          <TokenList tokens={token.tokens} />
        </WebLink>
      );
    // Render images as links, so that the page makes no third-party requests.
    case 'image':
      return <WebLink link={token}>{token.text || token.href}</WebLink>;
    // Show HTML, tables and other unsupported tokens as source text.
    default:
      return <span className="whitespace-pre-wrap">{token.raw}</span>;
  }
}

/** The tooltip shows the real URL, because the link text can be misleading. */
function WebLink({
  link: { href, raw },
  children,
}: {
  link: Tokens.Link | Tokens.Image;
  children: ReactNode;
}) {
  const protocol = URL.parse(href)?.protocol;
  if (protocol !== 'https:' && protocol !== 'http:') return raw;
  return (
    <a
      href={href}
      title={href}
      target="_blank"
      rel="noopener noreferrer nofollow"
      className="text-accent underline underline-offset-2"
    >
      {children}
    </a>
  );
}
