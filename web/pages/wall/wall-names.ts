/**
 * Returns the domain suffix that all names share, such as `.dc2.example.net`. Returns an empty string if
 * there is none or there is only one name.
 */
export function commonDomain(names: readonly string[]): string {
  const [first, ...others] = names;
  if (first === undefined || others.length === 0) return '';
  let domain = first.includes('.') ? first.slice(first.indexOf('.')) : '';
  for (const name of others) {
    while (domain !== '' && !name.endsWith(domain)) {
      const next = domain.indexOf('.', 1);
      domain = next === -1 ? '' : domain.slice(next);
    }
  }
  // Stripping the suffix must not leave any name empty.
  return names.some((name) => name.length === domain.length) ? '' : domain;
}

export const shortName = (name: string, domain: string): string =>
  domain === '' ? name : name.slice(0, -domain.length);
