import { instanceLabel } from '~domain/instances/instance.ts';
import type { InstanceRef } from '~wire/instance-problem.ts';
import type { Instance } from '~wire/instance.ts';
import { whyClusterReadOnly } from './availability.ts';
import type { Field, Offer, OfferContext } from './offer.ts';

/** The status Ready means that a running instance has finished booting. */
const RUNNING = ['Running', 'Ready'];

/** The `Action` schema accepts at most this many instances. */
const MAX_INSTANCES = 100;

const FORCE: Field = {
  type: 'checkbox',
  name: 'force',
  label: 'Force, without waiting for a clean shutdown',
  initial: false,
};

const STATE_CHANGES = [
  { label: 'Start', change: 'start', statuses: ['Stopped'], fields: [] },
  { label: 'Stop', change: 'stop', statuses: [...RUNNING, 'Frozen', 'Error'], fields: [FORCE] },
  { label: 'Restart', change: 'restart', statuses: RUNNING, fields: [FORCE] },
  { label: 'Freeze', change: 'freeze', statuses: RUNNING, fields: [] },
  { label: 'Unfreeze', change: 'unfreeze', statuses: ['Frozen'], fields: [] },
];

function offerFor(
  instances: readonly InstanceRef[],
  { label, preset, fields }: Pick<Offer, 'label' | 'preset' | 'fields'>,
  context: OfferContext,
  others: readonly InstanceRef[],
): Offer {
  const [only, ...rest] = instances;
  const tooMany = instances.length > MAX_INSTANCES ? `Select at most ${MAX_INSTANCES} instances.` : null;
  return {
    label,
    name: only && rest.length === 0 ? instanceLabel(only, others) : `${instances.length} instances`,
    disabledReason: whyClusterReadOnly(context) ?? tooMany,
    preset: { ...preset, instances: instances.map(({ project, name }) => ({ project, name })) },
    fields,
  };
}

export const startOffer = (instances: readonly InstanceRef[], context: OfferContext): Offer =>
  offerFor(
    instances,
    { label: 'Start', preset: { kind: 'change-instances', change: 'start', force: false }, fields: [] },
    context,
    [],
  );

/**
 * Returns the actions for the selected instances. Each action applies only to the instances whose status
 * allows it. `others` is used to detect ambiguous names in the dialog title.
 */
export function instanceOffers(
  selected: readonly Instance[],
  context: OfferContext,
  others: readonly Instance[] = selected,
): Offer[] {
  const offer = (
    label: string,
    affected: readonly Instance[],
    preset: Offer['preset'],
    fields: readonly Field[],
  ): Offer[] =>
    affected.length === 0 ? [] : [offerFor(affected, { label, preset, fields }, context, others)];
  const targets = context.snapshot.members
    .filter(({ server_name }) => selected.some(({ location }) => location !== server_name))
    .map(({ server_name }) => ({ value: server_name, label: server_name }));
  const target: Field = { type: 'choice', name: 'to', label: 'Target', initial: '', options: targets };
  return [
    ...STATE_CHANGES.flatMap(({ label, change, statuses, fields }) =>
      offer(
        label,
        selected.filter(({ status }) => statuses.includes(status)),
        { kind: 'change-instances', change, force: false },
        fields,
      ),
    ),
    ...(targets.length === 0 ? [] : offer('Move', selected, { kind: 'move-instances' }, [target])),
  ];
}
