import { useParams } from 'react-router';
import { splitAtNames } from '~domain/text/split-at-names.ts';
import type { ReasonSubject } from '~wire/verdict.ts';
import { keepUnits } from '#web/lib/text/keep-units.ts';
import { TextLink } from '#web/ui/TextLink.tsx';
import { isolateOverrides } from '#web/ui/UntrustedText.tsx';
import { usePaths } from '../url/paths.ts';

type SentenceProps = {
  text: string;
  members: readonly string[];
  subjects?: readonly ReasonSubject[] | undefined;
  /** The member whose page this is. */
  unlinked?: string | undefined;
  /** For pages whose URL names no cluster. */
  cluster?: string;
  /** The time that the sentence describes, if that is not the page's. */
  atMs?: number | undefined;
};

const PUNCTUATION = /^[.,:;)]+/;

/** A status sentence in which member and instance names link to their pages. */
export function Sentence({ text, members, subjects = [], unlinked, cluster: given, atMs }: SentenceProps) {
  const paths = usePaths(atMs);
  const { cluster = given ?? '' } = useParams();
  const links = new Map<string, string | null>();
  for (const { kind, project = 'default', name } of subjects) {
    if (kind !== 'instance' || !text.includes(name)) continue;
    const path = paths.instance(cluster, project, name);
    links.set(`${project}/${name}`, path);
    // A name without a project refers to the default project, if an instance there has that name.
    if (project === 'default' || !links.has(name)) links.set(name, path);
  }
  for (const name of members)
    if (text.includes(name)) links.set(name, name === unlinked ? null : paths.member(cluster, name));
  const pieces = splitAtNames(text, [...links.keys()]);
  const punctuationAt = (index: number): string => {
    const piece = pieces[index];
    const followsName = piece?.name === false && pieces[index - 1]?.name === true;
    return followsName ? (PUNCTUATION.exec(piece.text)?.[0] ?? '') : '';
  };
  return pieces.map((piece, index) => {
    if (!piece.name) return isolateOverrides(keepUnits(piece.text.slice(punctuationAt(index).length)));
    const path = links.get(piece.text) ?? null;
    return (
      // Avoids a line break at a hyphen in the name, or before the punctuation that follows it.
      <span key={index} className="inline-block max-w-full">
        <bdi>
          {path === null ? (
            piece.text
          ) : (
            <TextLink to={path} look="subtle">
              {piece.text}
            </TextLink>
          )}
        </bdi>
        {punctuationAt(index + 1)}
      </span>
    );
  });
}
