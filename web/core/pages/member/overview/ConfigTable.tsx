import { displayValue } from '~domain/members/hidden-value.ts';
import { counted } from '~domain/summary/phrases.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { clip } from '#web/lib/text/untrusted-text.ts';
import { Collapsible } from '#web/ui/Collapsible.tsx';
import { LongText } from '#web/ui/LongText.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

export function ConfigTable({ config }: { config: Readonly<Record<string, string>> }) {
  const entries = Object.entries(config).toSorted(([a], [b]) => compareNatural(a, b));
  return (
    <Collapsible title="Configuration" count={counted(entries.length, 'key')}>
      {entries.length === 0 ? (
        <p className="px-5 pb-3 text-soft">No keys are set.</p>
      ) : (
        <table className="w-full table-fixed">
          <thead className="sr-only">
            <tr>
              <th scope="col">Key</th>
              <th scope="col">Value</th>
            </tr>
          </thead>
          <tbody>
            {entries.map(([key, value]) => (
              <tr key={key} className="border-b border-line align-top last:border-b-0">
                <th scope="row" className="w-1/2 px-5 py-1.5 text-left font-normal text-soft">
                  <UntrustedText text={key} />
                </th>
                <td className="py-1.5 pr-5">
                  <LongText text={displayValue(value)} label={`Value of ${clip(key, 80)}`} />
                </td>
              </tr>
            ))}
          </tbody>
        </table>
      )}
    </Collapsible>
  );
}
