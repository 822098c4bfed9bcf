import { UntrustedText } from '#web/ui/UntrustedText.tsx';

/** A list with more names than this gets a scrollbar. */
const MAX_VISIBLE = 6;

type NameListProps = { names: readonly string[]; label: string; mono?: boolean };

/** Lists names side by side. A long list gets a focusable scroll container. */
export function NameList({ names, label, mono = false }: NameListProps) {
  const list = (
    <ul className={`flex flex-wrap gap-x-5 break-all ${mono ? 'font-mono text-sm' : ''}`}>
      {names.map((name) => (
        <li key={name}>
          <UntrustedText text={name} />
        </li>
      ))}
    </ul>
  );
  if (names.length <= MAX_VISIBLE) return list;
  return (
    <div role="group" aria-label={label} tabIndex={0} className="max-h-40 overflow-y-auto">
      {list}
    </div>
  );
}
