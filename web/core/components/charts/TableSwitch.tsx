import { Button } from '../../../ui/Button.tsx';

type TableSwitchProps = { on: boolean; onChange(on: boolean): void; subject: string };

/** Toggles between a chart and its table view. */
export function TableSwitch({ on, onChange, subject }: TableSwitchProps) {
  return (
    <Button
      look="tool"
      aria-pressed={on}
      aria-label={`Show as table: ${subject}`}
      onClick={() => onChange(!on)}
      className="ml-auto"
    >
      Show as table
    </Button>
  );
}
