const NAMES: Readonly<Record<string, string>> = {
  Escape: 'Esc',
  ArrowUp: '↑',
  ArrowDown: '↓',
  ArrowLeft: '←',
  ArrowRight: '→',
};

const MODIFIER = /Mac|iP/.test(navigator.platform) ? '⌘' : 'Ctrl';

/** Splits at spaces and at `+`, unless `+` is the key itself. */
const SEPARATOR = / |(?<=.)\+/;

/** Renders a shortcut as keycaps. */
export function Keys({ keys }: { keys: string }) {
  return (
    <span className="inline-flex gap-1">
      {keys.split(SEPARATOR).map((key, index) => (
        <kbd
          key={index}
          className="min-w-5 rounded-sm border border-line px-1 text-center font-sans text-xs leading-4.5 text-soft"
        >
          {key === 'Mod' ? MODIFIER : (NAMES[key] ?? key)}
        </kbd>
      ))}
    </span>
  );
}
