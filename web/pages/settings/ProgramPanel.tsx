import { formatDuration } from '~domain/duration.ts';
import type { ProgramSettings } from '~wire/settings.ts';
import { CommandLine } from '../../components/CommandLine.tsx';
import { Fact, FactList } from '../../components/FactList.tsx';
import { Timestamp } from '../../components/Timestamp.tsx';
import { LongText } from '../../ui/LongText.tsx';
import { Panel } from '../../ui/Panel.tsx';

type ProgramPanelProps = { program: ProgramSettings; configOption: string | null; nowMs: number };

/** Shows Rollcall's version, uptime and poll intervals, and how to change its configuration. */
export function ProgramPanel({ program, configOption, nowMs }: ProgramPanelProps) {
  const { version, startedAtMs, rollCallIntervalMs, probeIntervalMs, configFile, source } = program;
  const command = (name: string): string | null =>
    configOption === null ? null : `rollcall ${name}${configOption}`;
  return (
    <Panel title="Rollcall">
      <FactList>
        <Fact label="Version">{version}</Fact>
        <Fact label="Started">
          <Timestamp atMs={startedAtMs} nowMs={nowMs} />, {formatDuration(nowMs - startedAtMs)} ago
        </Fact>
        <Fact label="Member poll">every {formatInterval(rollCallIntervalMs)}</Fact>
        <Fact label="Probes">every {formatInterval(probeIntervalMs)}</Fact>
        <Fact label="Configuration source">
          <LongText text={source} label="Configuration source" />
        </Fact>
        <Fact label="Configuration file">
          {configFile === null ? (
            'none'
          ) : (
            <span className="font-mono text-sm break-all">
              <LongText text={configFile} label="Configuration file" />
            </span>
          )}
        </Fact>
        <Fact label="Making changes">
          <div className="flex flex-col gap-2">
            <p>
              {configFile === null ? (
                'Create rollcall.yaml or change the environment variables, then restart Rollcall.'
              ) : (
                <>
                  Edit the file. Changes apply when you save it. Only <code>listen</code> and <code>tls</code>{' '}
                  need a restart.
                </>
              )}
            </p>
            <CommandLine description="Validate the configuration" command={command('check')} />
            <CommandLine
              description="Check the configuration, connections, certificates and history"
              command={command('doctor')}
            />
          </div>
        </Fact>
      </FactList>
    </Panel>
  );
}

/** Keeps fractions of a second, because intervals can be as short as 0.5 s. */
const formatInterval = (ms: number): string => (ms < 60_000 ? `${ms / 1000} s` : formatDuration(ms));
