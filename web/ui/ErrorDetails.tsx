import { LongText } from './LongText.tsx';

/** A server's error, collapsed so that its effect and the next step come first. */
export const ErrorDetails = ({ message }: { message: string | null }) =>
  message !== null && (
    <details className="text-sm wrap-anywhere text-soft">
      <summary className="w-fit cursor-pointer py-1">Error details</summary>
      <LongText text={message} label="Error" />
    </details>
  );
