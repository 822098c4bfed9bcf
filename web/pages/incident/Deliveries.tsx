import type { Delivery } from '~wire/incident.ts';
import { UntrustedText } from '../../ui/UntrustedText.tsx';

export const isUndelivered = ({ state }: Delivery): boolean => state !== 'delivered';

type DeliveriesProps = { deliveries: readonly Delivery[]; time(atMs: number): string };

/** Follows an entry of the log. Channels with the same result are listed together. */
export function Deliveries({ deliveries, time }: DeliveriesProps) {
  const resultOf = ({ state, atMs, finishedAtMs, error }: Delivery): string =>
    state === 'delivered'
      ? `notified at ${time(finishedAtMs ?? atMs)}`
      : `${state === 'failed' ? 'not notified' : 'not notified yet'}${error === null ? '' : `: ${error}`}`;
  return [...Map.groupBy(deliveries, resultOf)].map(([result, same]) => (
    <span key={result} className={same.some(isUndelivered) ? 'font-medium text-attention' : 'text-faint'}>
      <UntrustedText
        prefix=" · "
        text={[...new Set(same.map(({ channel }) => channel ?? 'a channel'))].join(', ')}
      />{' '}
      <UntrustedText text={result} full />
    </span>
  ));
}
