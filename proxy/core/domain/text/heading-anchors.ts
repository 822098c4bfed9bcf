/** Returns a function that converts the headings of one Markdown page to the anchors that GitHub gives them. */
export function anchorGenerator(): (heading: string) => string {
  const used = new Set<string>();
  return (heading) => {
    const base = heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\p{M}\p{N}_ -]/gu, '')
      .replaceAll(' ', '-');
    let anchor = base;
    for (let count = 1; used.has(anchor); count += 1) anchor = `${base}-${count}`;
    used.add(anchor);
    return anchor;
  };
}
