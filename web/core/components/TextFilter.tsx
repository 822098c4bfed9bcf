import { type KeyboardEvent, useEffect, useRef } from 'react';
import { Input } from '#web/ui/Field.tsx';
import { Icon } from '#web/ui/Icon.tsx';

type TextFilterProps = {
  label: string;
  placeholder?: string;
  /** Explains what can be typed. */
  hint?: string;
  /** Whether the `/` shortcut focuses this input. */
  shortcut?: boolean;
  text: string;
  onChange(text: string): void;
};

/**
 * A text filter. The input is uncontrolled and ignores `text` while focused, because the URL updates
 * asynchronously and would overwrite fast typing.
 */
export function TextFilter({
  label,
  placeholder = 'Filter',
  hint,
  shortcut = true,
  text,
  onChange,
}: TextFilterProps) {
  const field = useRef<HTMLInputElement>(null);
  useEffect(() => {
    if (field.current !== null && document.activeElement !== field.current) field.current.value = text;
  }, [text]);
  /** Escape clears the input, or blurs it if it is already empty. */
  const escape = (event: KeyboardEvent<HTMLInputElement>): void => {
    if (event.key !== 'Escape' || event.nativeEvent.isComposing) return;
    const { currentTarget } = event;
    event.preventDefault();
    if (currentTarget.value === '') return currentTarget.blur();
    currentTarget.value = '';
    onChange('');
  };
  return (
    <label className="relative flex min-w-0 flex-[0_1_13rem] items-center max-sm:min-w-22 max-sm:flex-1">
      <span className="sr-only">{label}</span>
      <Icon name="search" className="pointer-events-none absolute left-2 size-3.5 text-faint" />
      <Input
        compact
        ref={field}
        type="search"
        data-shortcut={shortcut ? 'filter' : undefined}
        aria-keyshortcuts={shortcut ? '/' : undefined}
        onKeyDown={escape}
        defaultValue={text}
        onChange={(event) => onChange(event.target.value)}
        placeholder={placeholder}
        title={hint}
        spellCheck={false}
        className="w-full pl-7"
      />
    </label>
  );
}
