import { CopyButton } from '#web/ui/CopyButton.tsx';

type CommandLineProps = {
  description: string;
  /** The command text, or null if it cannot be shown safely because a name contains control characters. */
  command: string | null;
  /** Omits the description, because the text before the command gives it. */
  isBare?: boolean;
};

/** A shell command with a copy button. */
export function CommandLine({ description, command, isBare = false }: CommandLineProps) {
  return (
    <div className="min-w-0">
      {!isBare && <p className="text-sm text-faint">{description}</p>}
      {command === null ? (
        <p className="text-soft">
          A name contains control characters, so this command cannot be entered in a terminal.
        </p>
      ) : (
        <div className="flex items-start gap-2">
          <code dir="ltr" className="min-w-0 pt-0.5 font-mono text-sm wrap-anywhere whitespace-pre-wrap">
            {command}
          </code>
          <CopyButton text={command} label={`Copy command: ${description}`} />
        </div>
      )}
    </div>
  );
}
