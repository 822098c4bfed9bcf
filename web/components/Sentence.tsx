import { Link, useParams } from 'react-router';
import { splitAtNames } from '../lib/untrusted-text.ts';
import { keepUnits } from '../lib/keep-units.ts';
import { usePaths } from '../url/paths.ts';

type SentenceProps = {
  text: string;
  members: readonly string[];
  /** Renders names without links, for the member's own page. */
  unlinked?: boolean;
};

/** A status sentence in which member names link to their pages. */
export function Sentence({ text, members, unlinked = false }: SentenceProps) {
  const paths = usePaths();
  const { cluster = '' } = useParams();
  return splitAtNames(text, members).map((piece, index) =>
    piece.name ? (
      // Avoids a line break at a hyphen in the name.
      <bdi key={index} className="inline-block max-w-full">
        {unlinked ? (
          piece.text
        ) : (
          <Link
            to={paths.member(cluster, piece.text)}
            className="underline decoration-1 underline-offset-[0.18em] decoration-edge hover:decoration-current"
          >
            {piece.text}
          </Link>
        )}
      </bdi>
    ) : (
      keepUnits(piece.text)
    ),
  );
}
