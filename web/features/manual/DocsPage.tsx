import { use, useMemo } from 'react';
import { Link, NavLink, useParams } from 'react-router';
import { useInvocation } from '#web/core/api/installation.ts';
import { usePaths } from '#web/core/url/paths.ts';
import { type ManualPage, isManualPage, manualTitle } from '#web/lib/manual.ts';
import { KeptAtContext } from '#web/lib/time/kept-at.ts';
import { urlOf, timeParam } from '#web/lib/url.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { usePageTitle } from '#web/ui/usePageTitle.ts';
import { adaptCommands } from './adapt-commands.ts';
import { Article } from './Article.tsx';
import { GUIDE, type ManualEntry, ManualIndex, REFERENCE } from './components/ManualIndex.tsx';
import { ManualLink } from './components/ManualLink.tsx';
import { type ParsedPage, parsePage, plainText } from './parse-page.ts';

/** A page of the manual, or its index. */
export function DocsPage() {
  const { page } = useParams();
  // The proxy never renders the manual. This check keeps its text out of the server bundle.
  if (import.meta.env.SSR) return null;
  return page !== undefined && isManualPage(page) ? (
    <Page key={page} page={page} />
  ) : (
    <Index missing={page} />
  );
}

function Index({ missing }: { missing: string | undefined }) {
  const title = missing === undefined ? 'Manual' : 'Page not found';
  usePageTitle(title);
  return (
    <main className="mx-auto flex w-full max-w-[64rem] flex-col gap-5 px-3 py-5 md:px-6 md:py-7">
      <header>
        <h1 className="text-verdict font-medium">{title}</h1>
        {missing !== undefined && (
          <p className="wrap-anywhere text-soft">
            The manual has no page named <UntrustedText text={missing} className="font-mono text-sm" />.
          </p>
        )}
      </header>
      <Panel title="Contents">
        <ManualIndex />
      </Panel>
    </main>
  );
}

const SIDEBAR = 'sticky top-28 max-h-[calc(100dvh-8rem)] shrink-0 overflow-y-auto p-1 text-sm print:hidden';
const ENTRY = 'block rounded-sm px-2 py-1 text-soft hover:bg-hover hover:text-ink';

function Page({ page }: { page: ManualPage }) {
  usePageTitle(manualTitle(page), 'Manual');
  const parsed = useMemo(() => parsePage(page), [page]);
  const rollcall = useInvocation();
  const [titleAnchor] = parsed.anchors.values();
  const position = GUIDE.findIndex(([name]) => name === page);
  return (
    <div className="mx-auto flex w-full max-w-[84rem] items-start gap-10 px-4 py-5 md:px-6 md:py-7">
      <PageList />
      <main className="flex min-w-0 flex-1 flex-col gap-3.5 pb-10 leading-relaxed break-words">
        <header>
          <ManualLink to="/docs" look="name" className="inline-block py-0.5 text-sm text-soft">
            Manual
          </ManualLink>
          <span className="text-sm text-soft">
            {position === -1 ? ' / Reference' : ` / Guide, page ${position + 1} of ${GUIDE.length}`}
          </span>
          <h1 id={titleAnchor} className="scroll-mt-36 text-verdict font-medium">
            {manualTitle(page)}
          </h1>
        </header>
        {/* The installation page covers every kind of installation, so its commands stay as written. */}
        <Article
          parsed={parsed}
          adapt={(text) => (page === 'install' ? text : adaptCommands(text, rollcall))}
        />
      </main>
      <HeadingList parsed={parsed} />
    </div>
  );
}

const PageList = () => (
  <nav aria-label="Manual" className={`${SIDEBAR} w-48 space-y-3 max-md:hidden`}>
    <div>
      <p className="px-2 py-1 font-semibold">Guide</p>
      {GUIDE.map(renderPageLink)}
    </div>
    <p className="border-t border-line px-2 pt-4 font-semibold">Reference</p>
    {REFERENCE.map(({ title, pages }) => (
      <div key={title}>
        <p className="px-2 py-1 font-medium">{title}</p>
        <div className="pl-2">{pages.map(renderPageLink)}</div>
      </div>
    ))}
  </nav>
);

const renderPageLink = ([page]: ManualEntry) => <PageLink key={page} page={page} />;

const PageLink = ({ page }: { page: ManualPage }) => (
  <NavLink
    to={usePaths().docs(page)}
    className={`${ENTRY} aria-[current]:bg-accent-tint aria-[current]:font-medium aria-[current]:text-ink`}
  >
    {manualTitle(page)}
  </NavLink>
);

function HeadingList({ parsed: { anchors, files } }: { parsed: ParsedPage }) {
  const at = timeParam(use(KeptAtContext));
  const headings = [
    ...[...anchors].flatMap(([token, anchor]) =>
      token.type === 'heading' && token.depth === 2 ? [{ name: plainText(token), anchor }] : [],
    ),
    ...files,
  ];
  return (
    <nav aria-label="On this page" className={`${SIDEBAR} w-48 max-xl:hidden`}>
      {headings.length > 0 && <p className="px-2 py-1 font-semibold">On this page</p>}
      {headings.map(({ name, anchor }) => (
        <Link key={anchor} to={urlOf(`#${anchor}`, { at })} className={ENTRY}>
          {name}
        </Link>
      ))}
    </nav>
  );
}
