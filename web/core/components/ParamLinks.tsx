import { useLayoutEffect, useRef } from 'react';
import { Link, NavigationType, useLocation, useNavigationType, useSearchParams } from 'react-router';
import { type Param, withParam } from '../url/param.ts';

type ParamLinksProps<T> = {
  label: string;
  param: Param<T>;
  /** Back undoes a choice that `isZoom`. */
  choices: readonly { value: T; text: string; title: string; isZoom?: boolean }[];
  className?: string;
};

/**
 * A switch for a URL query parameter. The options are links, so they can be shared or opened in a new tab.
 */
export function ParamLinks<T>({ label, param, choices, className = '' }: ParamLinksProps<T>) {
  const [params] = useSearchParams();
  const { pathname, state } = useLocation();
  const nav = useRef<HTMLElement>(null);
  const wasChosen = useNavigationType() !== NavigationType.Pop && state === label;
  const searchOf = (value: T): string => withParam(params, param, value).toString();
  const selected = searchOf(param.read(params));
  useLayoutEffect(() => {
    // A choice can replace its own link or move the switch, which loses the focus.
    if (wasChosen && document.activeElement === document.body)
      nav.current?.querySelector<HTMLElement>('[aria-current]')?.focus({ preventScroll: true });
  }, [wasChosen, selected]);
  return (
    <nav
      ref={nav}
      aria-label={label}
      className={`flex h-7 shrink-0 rounded-sm border border-line text-sm ${className}`}
    >
      {choices.map(({ value, text, title, isZoom }) => (
        <Link
          key={text}
          to={{ pathname, search: searchOf(value) }}
          replace={!isZoom}
          state={label}
          preventScrollReset
          title={title}
          aria-current={searchOf(value) === selected || undefined}
          className="flex items-center px-2 whitespace-nowrap text-soft hover:bg-hover aria-[current]:bg-accent-tint aria-[current]:text-ink max-sm:px-1.5"
        >
          {text}
        </Link>
      ))}
    </nav>
  );
}
