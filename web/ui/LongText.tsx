import { UntrustedText } from './UntrustedText.tsx';

/** Text up to this length fits without scrolling. */
const SHORT_CHARACTERS = 240;

/** Shows untrusted text in full. Long text gets a focusable scroll container. */
export function LongText({ text, label }: { text: string; label: string }) {
  if (text.length <= SHORT_CHARACTERS) return <UntrustedText text={text} full />;
  return (
    <div role="group" aria-label={label} tabIndex={0} className="max-h-40 overflow-y-auto">
      <UntrustedText text={text} full />
    </div>
  );
}
