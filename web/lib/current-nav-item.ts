type Target = { to: string; alsoOn?: RegExp | undefined };

const pathOf = ({ to }: Target): string => to.replace(/\?.*/, '');

/** Returns the navigation item that a page belongs to. If several contain the page, the deepest one wins. */
export const currentNavItem = <T extends Target>(items: readonly T[], pathname: string): T | undefined =>
  items.find(({ alsoOn }) => alsoOn?.test(pathname)) ??
  items
    .filter((item) => `${pathname}/`.startsWith(`${pathOf(item)}/`))
    .toSorted((a, b) => pathOf(b).length - pathOf(a).length)[0];
