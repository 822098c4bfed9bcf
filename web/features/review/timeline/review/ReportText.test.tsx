import { renderToStaticMarkup } from 'react-dom/server';
import { expect, it } from 'vitest';
import { ReportText } from './ReportText.tsx';

it('prints escaped names as text, and the headings of a note within its quote', () => {
  const markdown = '| Name |\n| --- |\n| &#60;b&#62; &#124; R&#38;D \\* |\n\n> # Cause\n>\n> &lt;img src=x>';
  const html = renderToStaticMarkup(<ReportText markdown={markdown} />);
  expect(html).toContain('<td>&lt;b&gt; | R&amp;D *</td>');
  expect(html).toMatch(/<blockquote.*<h4.*Cause.*&lt;img src=x&gt;.*<\/blockquote>/);
});

it('keeps the address of a link out of its sentence', () => {
  const html = renderToStaticMarkup(<ReportText markdown="[db](<https://example.org/db>) was changed." />);
  expect(html).toContain('href="https://example.org/db"');
  expect(html.replaceAll(/<.*?>/g, '')).toBe('db was changed.');
});

it('prints a note as Markdown although the report has it in a code block', () => {
  const markdown = '> ````markdown\n> **Run** `lxc start <name>`\n> ````\n';
  const html = renderToStaticMarkup(<ReportText markdown={markdown} />);
  expect(html).toMatch(/<strong.*Run.*<code[^>]*>lxc start &lt;name&gt;<\/code>/);
});
