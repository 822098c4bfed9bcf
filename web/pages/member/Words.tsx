import { Foreign } from '../../ui/Foreign.tsx';
import { Unknown } from '../../components/FactList.tsx';

type Text = string | 0 | null | undefined;

/** Renders server-provided text in a table cell, or a dash if it is empty. */
export function Words({ text }: { text: Text }) {
  return isNothing(text) ? <Unknown /> : <Foreign text={text} />;
}

/** Like `CellText`, with secondary details on smaller lines below. */
export function Lines({ text, less }: { text: Text; less: readonly Text[] }) {
  return (
    <>
      <Words text={text} />
      {less.map((line, index) =>
        isNothing(line) ? null : (
          <span key={index} className="block text-sm font-normal text-faint">
            <Foreign text={line} />
          </span>
        ),
      )}
    </>
  );
}

const isNothing = (text: Text): text is 0 | '' | null | undefined =>
  text === null || text === undefined || text === 0 || text === '';
