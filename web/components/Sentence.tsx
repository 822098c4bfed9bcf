import { Link, useParams } from 'react-router';
import type { ReasonSubject } from '~wire/verdict.ts';
import { splitAtNames } from '../lib/untrusted-text.ts';
import { keepUnits } from '../lib/keep-units.ts';
import { usePaths } from '../url/paths.ts';

type SentenceProps = {
  text: string;
  members: readonly string[];
  subjects?: readonly ReasonSubject[] | undefined;
  /** Renders member names without links, for the member's own page. */
  unlinked?: boolean;
};

/** A status sentence in which member and instance names link to their pages. */
export function Sentence({ text, members, subjects = [], unlinked = false }: SentenceProps) {
  const paths = usePaths();
  const { cluster = '' } = useParams();
  const links = new Map<string, string | null>();
  for (const { kind, project = 'default', name } of subjects) {
    if (kind !== 'instance' || !text.includes(name)) continue;
    const path = paths.instance(cluster, project, name);
    links.set(`${project}/${name}`, path);
    // A name without a project refers to the default project, if an instance there has that name.
    if (project === 'default' || !links.has(name)) links.set(name, path);
  }
  for (const name of members)
    if (text.includes(name)) links.set(name, unlinked ? null : paths.member(cluster, name));
  return splitAtNames(text, [...links.keys()]).map((piece, index) =>
    piece.name ? (
      // Avoids a line break at a hyphen in the name.
      <bdi key={index} className="inline-block max-w-full">
        {links.get(piece.text) === null ? (
          piece.text
        ) : (
          <Link
            to={links.get(piece.text) ?? ''}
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
