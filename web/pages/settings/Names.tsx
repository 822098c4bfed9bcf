import { Foreign } from '../../ui/Foreign.tsx';

/** Longer lists scroll. */
const IN_SIGHT = 6;

type NamesProps = { names: readonly string[]; label: string; mono?: boolean };

/** Lists one name per line. A long list gets a focusable scroll container. */
export function Names({ names, label, mono = false }: NamesProps) {
  const list = (
    <ul className={`flex flex-col break-all ${mono ? 'font-mono text-sm' : ''}`}>
      {names.map((name) => (
        <li key={name}>
          <Foreign text={name} />
        </li>
      ))}
    </ul>
  );
  if (names.length <= IN_SIGHT) return list;
  return (
    <div role="group" aria-label={label} tabIndex={0} className="max-h-40 overflow-y-auto">
      {list}
    </div>
  );
}
