import { useState } from 'react';
import { Input } from '#web/ui/Field.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';

export function ApiExtensions({ extensions }: { extensions: readonly string[] }) {
  const [text, setText] = useState('');
  const matches = extensions.filter((name) => name.includes(text.trim().toLowerCase())).toSorted();
  return (
    <div className="flex flex-col gap-2 px-5 pb-3">
      <Input
        compact
        type="search"
        aria-label="Filter API extensions"
        placeholder="Filter"
        value={text}
        onChange={(event) => setText(event.target.value)}
        spellCheck={false}
        className="w-56"
      />
      {matches.length === 0 ? (
        <p className="text-soft">No matching extensions.</p>
      ) : (
        <ul
          tabIndex={0}
          aria-label="API extensions"
          className="max-h-64 columns-[15rem] gap-4 overflow-y-auto text-sm"
        >
          {matches.map((name) => (
            <li key={name}>
              <UntrustedText text={name} />
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
