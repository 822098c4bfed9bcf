import { formatCount } from '#web/lib/text/units.ts';
import { FittingText } from './FittingText.tsx';

/** Ends a list of instances with the number of those that did not fit. */
export function MoreInstances({ count }: { count: number }) {
  const [number, noun] = [formatCount(count), count === 1 ? 'instance' : 'instances'];
  const texts = [`and ${number} more ${noun}`, `${number} more ${noun}`, `+${number} ${noun}`, `+${number}`];
  return <FittingText plain texts={texts} />;
}
