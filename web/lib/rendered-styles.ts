/**
 * The content security policy blocks style attributes in HTML. The server moves them into a style sheet with
 * a nonce, and the browser restores them before hydration.
 */

/** Characters that could end a rule or the style element. Rollcall's own styles contain none of them. */
const UNSAFE = /[&<>{}@\\]/;

/**
 * Replaces each style attribute with the index of a CSS rule. React escapes quotes in text, so the pattern
 * matches only attributes.
 */
export function extractInlineStyles(html: string): { html: string; css: string } {
  const numbers = new Map<string, number>();
  const strippedHtml = html.replaceAll(/ style="([^"]*)"/g, (_attribute, style: string) => {
    const number = numbers.get(style) ?? numbers.size;
    numbers.set(style, number);
    return ` data-style="${number}"`;
  });
  const rules = [...numbers].map(
    ([style, number]) => `[data-style="${number}"]{${UNSAFE.test(style) ? '' : style}}`,
  );
  return { html: strippedHtml, css: rules.join('') };
}

/** Copies the rules back to their elements and removes the style sheet. */
export function restoreInlineStyles(sheet: HTMLStyleElement): void {
  const rules = [...(sheet.sheet?.cssRules ?? [])];
  for (const element of document.querySelectorAll<HTMLElement>('[data-style]')) {
    const rule = rules[Number(element.dataset['style'])];
    if (rule instanceof CSSStyleRule) element.style.cssText = rule.style.cssText;
    delete element.dataset['style'];
  }
  sheet.remove();
}
