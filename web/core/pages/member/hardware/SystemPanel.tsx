import type { Hardware } from '~wire/hardware.ts';
import { FactList, TextFact } from '#web/core/components/FactList.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { joinParts, productOf } from '../format-hardware.ts';
import { EmptyHardwarePanel } from './EmptyHardwarePanel.tsx';

type System = NonNullable<Hardware['system']>;

/** Shows the vendor, model and firmware. Virtual machines report few of these fields, if any. */
export function SystemPanel({ system }: { system: Hardware['system'] }) {
  if (system === null) return <EmptyHardwarePanel title="System" />;
  const reported = factsOf(system).filter(([, text]) => text !== null);
  return (
    <Panel title="System" count={system.type}>
      {reported.length === 0 ? (
        <p className="px-5 py-3 text-soft">The machine does not report its model.</p>
      ) : (
        <FactList>
          {reported.map(([label, text]) => (
            <TextFact key={label} label={label} text={text} />
          ))}
        </FactList>
      )}
    </Panel>
  );
}

const serialOf = ({ serial }: { serial: string }): string | null =>
  joinParts(serial) === null ? null : `serial ${serial}`;

function factsOf(system: System): [label: string, text: string | null][] {
  const { firmware, chassis, motherboard } = system;
  return [
    ['Product', productOf(system)],
    ['Family', joinParts(system.family)],
    ['Version', joinParts(system.version)],
    ['SKU', joinParts(system.sku)],
    ['Serial', joinParts(system.serial)],
    ['UUID', joinParts(system.uuid)],
    [
      'Firmware',
      firmware && joinParts(firmware.vendor, firmware.version, firmware.date && `(${firmware.date})`),
    ],
    [
      'Motherboard',
      motherboard && joinParts(productOf(motherboard), motherboard.version, serialOf(motherboard)),
    ],
    ['Chassis', chassis && joinParts(chassis.vendor, chassis.type, chassis.version, serialOf(chassis))],
  ];
}
