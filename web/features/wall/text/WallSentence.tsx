import { splitAtNames } from '~domain/text/split-at-names.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { findRtlTokens } from '#web/lib/text/rtl-tokens.ts';

/** Matches a word with a hyphen, at which browsers would break it. */
const HYPHENATED = /(?<=^| )([^\s-]+-\S+)/;
/** Matches a reference to the manual, which nobody can follow on a wall. */
const REFERENCE = / \(docs\/\S+\)| See docs\/\S+/g;

/** Renders a sentence without links. Right-to-left names are isolated, so that they do not reorder it. */
export function WallSentence({ text }: { text: string }) {
  const shown = keepUnits(text.replaceAll(REFERENCE, ''));
  return splitAtNames(shown, findRtlTokens(shown)).map((piece, index) =>
    piece.name ? <bdi key={index}>{piece.text}</bdi> : <Plain key={index} text={piece.text} />,
  );
}

/** Prevents a line break inside a name such as "node-4", if the name fits on one line. */
function Plain({ text }: { text: string }) {
  return text.split(HYPHENATED).map((part, index) =>
    index % 2 === 0 ? (
      part
    ) : (
      <span key={index} className="inline-block max-w-full">
        {part}
      </span>
    ),
  );
}
