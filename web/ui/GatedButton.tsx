import { type ComponentProps, useId } from 'react';
import { withoutReferences } from '../lib/manual.ts';
import { Button } from './Button.tsx';

type GatedButtonProps = ComponentProps<typeof Button> & { disabledReason: string | null };

/** A button that stays focusable while it is unavailable, and shows the reason on hover, focus or tap. */
export function GatedButton({ disabledReason, className = '', ...rest }: GatedButtonProps) {
  const reasonId = useId();
  if (disabledReason === null) return <Button {...rest} className={className} />;
  const reason = withoutReferences(disabledReason);
  const show = ({ currentTarget }: { currentTarget: HTMLElement }): void =>
    void import('./hint.ts').then(({ showHint }) => showHint(currentTarget, reason), console.warn);
  return (
    <>
      <Button
        {...rest}
        aria-disabled="true"
        aria-describedby={reasonId}
        onClick={show}
        onFocus={show}
        onPointerEnter={show}
        className={`${className} cursor-not-allowed border-dashed aria-disabled:text-faint`}
      />
      <span id={reasonId} hidden>
        {reason}
      </span>
    </>
  );
}
