import { expect, it } from 'vitest';
import { listShortener } from './shorten-list.ts';

const entries = [
  { name: 'web {"[', config: { 'user.data': 'a \\" b }]', long: 'x'.repeat(50) }, devices: [{ a: 1 }] },
  { name: 'žlutý \\', config: {}, devices: [] },
  { name: '', config: { '': '\\\\' }, devices: [[], {}] },
];
const onlyName = (entry: unknown) => ({ name: Object(entry).name });

/** Shortens a text that arrives in chunks of `bytes` bytes. */
function shorten(text: string, bytes: number): string {
  const shortener = listShortener((json) => onlyName(JSON.parse(json.toString())));
  const whole = Buffer.from(text);
  const pieces = Array.from({ length: Math.ceil(whole.length / bytes) }, (_, index) =>
    whole.subarray(index * bytes, (index + 1) * bytes),
  );
  return Buffer.concat(pieces.map(shortener)).toString();
}

it('keeps the selected fields of each entry, however the input is split', () => {
  const answer = { type: 'sync', status: 'Success {', metadata: entries };
  for (const bytes of [1, 2, 3, 7, 64, 10_000]) {
    expect(JSON.parse(shorten(JSON.stringify(answer), bytes))).toEqual({
      ...answer,
      metadata: entries.map(onlyName),
    });
    expect(JSON.parse(shorten(JSON.stringify(answer, null, 2), bytes))).toHaveProperty(
      'metadata',
      entries.map(onlyName),
    );
  }
});

it.each([
  '{"type":"error","error":"no [{","error_code":403,"metadata":null}',
  '{"type":"sync","metadata":[]}',
  '{"type":"sync","metadata":[{"name":nonsense}]}',
  '<html>502 Bad Gateway</html>',
  '',
])('passes other input through unchanged: %s', (text) => {
  for (const bytes of [1, 5, 1000]) expect(shorten(text, bytes)).toBe(text);
});
