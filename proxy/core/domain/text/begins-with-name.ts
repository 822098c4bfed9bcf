/** A sentence about a standalone server can begin with its name, which a label then need not repeat. */
export const beginsWithName = (parts: readonly { text: string }[], name: string): boolean =>
  parts
    .map(({ text }) => text)
    .join('')
    .startsWith(`${name} `);
