import fc from 'fast-check';
import { expect, it } from 'vitest';
import { addPiece, bytesOf, createBodyBuffer } from './body.ts';

/** A small alphabet makes common prefixes likely. */
const text = fc.string({ unit: fc.constantFrom('a', 'b'), maxLength: 4 });

it('returns the received bytes, and reuses the expected buffer if they match', () => {
  fc.assert(
    fc.property(fc.array(text, { maxLength: 5 }), fc.nat(20), text, (pieces, kept, other) => {
      const whole = pieces.join('');
      const likely = Buffer.from(whole.slice(0, kept) + (kept % 2 === 0 ? other : ''));
      const before = likely.toString();
      const body = createBodyBuffer(likely);
      for (const piece of pieces) {
        const arrived = Buffer.from(piece);
        addPiece(body, arrived);
        arrived.fill('!');
      }
      expect(bytesOf(body).toString()).toBe(whole);
      expect(bytesOf(body) === likely).toBe(before === whole);
      expect(likely.toString()).toBe(before);
    }),
  );
});
