import { StatusShape } from '#web/core/components/StatusShape.tsx';
import { Message } from '#web/ui/Message.tsx';

/** The risks of a plan or a run that no gate covers. */
export const Warnings = ({ warnings = [] }: { warnings: readonly string[] | undefined }) =>
  warnings.map((text) => (
    <p key={text} className="flex items-start gap-1.5">
      <StatusShape shape="attention" className="mt-[3px] size-3.5" />
      <Message text={text} className="min-w-0" />
    </p>
  ));
