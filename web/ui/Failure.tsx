import { Message } from './Message.tsx';

/** Shows the error of a failed request. Renders nothing if there is none. */
export const Failure = ({ of, className = '' }: { of: Error | null; className?: string }) =>
  of !== null && (
    <p role="alert" className={`font-semibold text-offline ${className}`}>
      <Message text={of.message} />
    </p>
  );
