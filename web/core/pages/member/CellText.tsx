import { Unknown } from '#web/core/components/FactList.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

type Text = string | 0 | null | undefined;

/** Renders server-provided text in a table cell, or a dash if it is empty. */
export function CellText({ text }: { text: Text }) {
  return isEmpty(text) ? <Unknown /> : <UntrustedText text={text} />;
}

/** Like `CellText`, with secondary details on smaller lines below. */
export function CellLines({ text, details }: { text: Text; details: readonly Text[] }) {
  return (
    <>
      <CellText text={text} />
      {details.map((line, index) =>
        isEmpty(line) ? null : (
          <span key={index} className="block text-sm font-normal text-faint">
            <UntrustedText text={line} />
          </span>
        ),
      )}
    </>
  );
}

const isEmpty = (text: Text): text is 0 | '' | null | undefined =>
  text === null || text === undefined || text === 0 || text === '';
