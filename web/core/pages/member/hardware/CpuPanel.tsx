import type { Hardware } from '~wire/hardware.ts';
import { Fact, FactList, TextFact, Unknown } from '#web/core/components/FactList.tsx';
import { formatBytes, formatCount, formatMegahertz } from '#web/lib/text/units.ts';
import { Panel } from '#web/ui/Panel.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { type Socket, frequencyRangeOf, countSocket, flagsOf, joinParts } from '../format-hardware.ts';
import { EmptyHardwarePanel } from './EmptyHardwarePanel.tsx';

export function CpuPanel({ cpu }: { cpu: Hardware['cpu'] }) {
  if (cpu === null || cpu.sockets.length === 0) return <EmptyHardwarePanel title="Processors" />;
  const flags = flagsOf(cpu);
  const total = cpu.total === null ? '' : `${formatCount(cpu.total)} logical CPUs, `;
  return (
    <Panel title="Processors" count={`${total}${cpu.architecture}`}>
      {cpu.sockets.map((socket, index) => (
        <SocketFacts key={index} socket={socket} />
      ))}
      {flags.length > 0 && (
        <details className="border-t border-line px-5 py-2.5">
          <summary className="text-soft hover:text-ink">{flags.length} CPU flags</summary>
          <p className="pt-2 text-sm text-soft">
            <UntrustedText text={flags.join(' ')} full />
          </p>
        </details>
      )}
    </Panel>
  );
}

function SocketFacts({ socket }: { socket: Socket }) {
  const { cores, threads, online, isolated, nodes } = countSocket(socket);
  return (
    <div className="border-t border-line first-of-type:border-t-0">
      <FactList>
        <TextFact
          label={socket.socket === null ? 'Socket' : `Socket ${socket.socket}`}
          text={joinParts(socket.name) ?? joinParts(socket.vendor)}
        />
        <Fact label="Cores">
          {formatCount(cores)}, {formatCount(threads)} threads
          {online < threads && `, ${formatCount(threads - online)} offline`}
          {isolated > 0 && `, ${formatCount(isolated)} isolated`}
        </Fact>
        <Fact label="NUMA nodes">
          {nodes.length === 0 ? (
            <Unknown />
          ) : (
            <ul>
              {nodes.map(({ node, cpus }) => (
                <li key={node}>
                  {node} <span className="text-faint">with CPUs</span> {cpus}
                </li>
              ))}
            </ul>
          )}
        </Fact>
        <Fact label="Frequency">
          <Frequency socket={socket} />
        </Fact>
        <Fact label="Caches">
          {socket.cache.length === 0 ? (
            <Unknown />
          ) : (
            <ul className="flex flex-wrap gap-x-4">
              {socket.cache.map(({ level, type, size }, index) => (
                <li key={index}>
                  <UntrustedText text={joinParts(level === null ? null : `L${level}`, type) ?? 'cache'} />{' '}
                  {size === null ? '' : formatBytes(size)}
                </li>
              ))}
            </ul>
          )}
        </Fact>
      </FactList>
    </div>
  );
}

/** Shows the current core frequency, with the minimum and turbo frequencies. */
function Frequency({ socket }: { socket: Socket }) {
  const clocks = frequencyRangeOf(socket);
  const { frequency, frequency_minimum: minimum, frequency_turbo: turbo } = socket;
  const now =
    clocks === null
      ? frequency === null || frequency === 0
        ? null
        : formatMegahertz(frequency)
      : clocks.min === clocks.max
        ? formatMegahertz(clocks.max)
        : `${formatMegahertz(clocks.min)} to ${formatMegahertz(clocks.max)}`;
  const bounds = [
    minimum === null || minimum === 0 ? null : `min ${formatMegahertz(minimum)}`,
    turbo === null || turbo === 0 ? null : `turbo ${formatMegahertz(turbo)}`,
  ].filter((bound) => bound !== null);
  if (now === null && bounds.length === 0) return <Unknown />;
  return (
    <>
      {now}
      {bounds.length > 0 && (
        <span className="text-faint">
          {now === null ? '' : ' · '}
          {bounds.join(', ')}
        </span>
      )}
    </>
  );
}
