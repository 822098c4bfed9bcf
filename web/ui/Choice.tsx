type ChoiceProps<T extends string> = {
  label: string;
  options: readonly T[];
  labels: Readonly<Record<T, string>>;
  selected: T;
  onSelect(choice: T): void;
  className?: string;
};

/** A segmented control for a small set of options. */
export function Choice<T extends string>({
  label,
  options,
  labels,
  selected,
  onSelect,
  className = '',
}: ChoiceProps<T>) {
  return (
    <div
      role="group"
      aria-label={label}
      className={`flex h-7 shrink-0 rounded-sm border border-line text-sm ${className}`}
    >
      {options.map((choice) => (
        <button
          key={choice}
          type="button"
          aria-pressed={choice === selected}
          onClick={() => onSelect(choice)}
          className="px-2 text-soft hover:bg-hover aria-pressed:bg-accent-tint aria-pressed:text-ink"
        >
          {labels[choice]}
        </button>
      ))}
    </div>
  );
}
