import type { ReactNode } from 'react';
import { beginsWithName } from '~domain/text/begins-with-name.ts';
import type { DigestPart } from '~wire/digest.ts';
import { Parts } from '#web/core/components/activity/Parts.tsx';

type Line = { cluster: string; parts: DigestPart[] };

type DigestLinesProps<T extends Line> = {
  section: { lines: T[]; notes: DigestPart[][] };
  labelOf: (line: T) => ReactNode;
  /** If set, each line names its cluster. */
  nameOf: ((cluster: string) => string) | undefined;
  /** Further `LabeledLine` elements. */
  before?: ReactNode;
  /** Goes between the lines and the notes. */
  after?: ReactNode;
};

const withName = (parts: DigestPart[], name: string): DigestPart[] =>
  beginsWithName(parts, name) ? parts : [{ text: `${name}: `, isStrong: true }, ...parts];

export const LabeledLine = ({ label, children }: { label: ReactNode; children: ReactNode }): ReactNode => (
  <li className="col-span-2 grid grid-cols-subgrid">
    <span className="pr-5 whitespace-nowrap text-faint">{label}</span>
    {children}
  </li>
);

/** The lines of one section of a digest, each after its label, and then its notes. */
export function DigestLines<T extends Line>(props: DigestLinesProps<T>): ReactNode {
  const { section, labelOf, nameOf } = props;
  return (
    <div className="grid grid-cols-[auto_minmax(0,1fr)] gap-y-2.5">
      <ul className="col-span-2 grid grid-cols-subgrid gap-y-2.5 empty:hidden">
        {props.before}
        {section.lines.map((line, index) => (
          <LabeledLine key={index} label={labelOf(line)}>
            <p>
              <Parts parts={nameOf ? withName(line.parts, nameOf(line.cluster)) : line.parts} />
            </p>
          </LabeledLine>
        ))}
      </ul>
      {props.after}
      {section.notes.map((parts, index) => (
        <p key={index} className="col-start-2 text-soft">
          <Parts parts={parts} />
        </p>
      ))}
    </div>
  );
}
