import { type MarkedToken, type Token, type Tokens, lexer } from 'marked';
import { type ReactNode, useMemo } from 'react';
import { type MarkdownRules, MarkdownTokens } from '#web/ui/MarkdownTokens.tsx';
import { TextAnchor } from '#web/ui/TextLink.tsx';

/**
 * Renders Markdown, preserving line breaks. Raw HTML is shown as text, and only HTTP and HTTPS links are
 * allowed.
 */
export function Markdown({ text }: { text: string }) {
  const tokens = useMemo(() => tokensOf(text), [text]);
  return (
    <div dir="auto" className="flex flex-col gap-2 text-pretty">
      {tokens === null ? (
        <p className="whitespace-pre-wrap">{text}</p>
      ) : (
        <MarkdownTokens tokens={tokens} rules={RULES} />
      )}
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

const RULES: MarkdownRules = { classNames: { blockquote: 'flex flex-col gap-2 pl-3' }, renderOther };

function renderOther(token: MarkedToken, children: ReactNode): ReactNode {
  switch (token.type) {
    case 'heading':
      return <h4 className="font-semibold">{children}</h4>;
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
    case 'link':
      return <WebLink link={token}>{children}</WebLink>;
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
    <TextAnchor href={href} title={href} target="_blank" rel="noopener noreferrer nofollow">
      {children}
    </TextAnchor>
  );
}
