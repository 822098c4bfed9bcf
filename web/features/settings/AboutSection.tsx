import { formatDuration } from '~domain/text/duration.ts';
import { useInvocation } from '#web/core/api/installation.ts';
import { CommandLine } from '#web/core/components/CommandLine.tsx';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { LongText } from '#web/ui/LongText.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { Setting, SettingList } from './parts.tsx';
import type { SectionProps } from './sections.ts';

/** Shows Rollcall's version, uptime, poll intervals and time zone, and how to change its configuration. */
export function AboutSection({ settings: { program }, configOption, nowMs }: SectionProps) {
  const { version, startedAtMs, rollCallIntervalMs, probeIntervalMs, timeZone, configFile, source } = program;
  const rollcall = useInvocation();
  const command = (name: string): string | null =>
    configOption === null ? null : `${rollcall} ${name}${configOption}`;
  return (
    <div className="grid items-start gap-5 xl:grid-cols-2">
      <Panel title="Rollcall">
        <SettingList>
          <Setting label="Version">{version}</Setting>
          <Setting label="Started">
            <Timestamp atMs={startedAtMs} nowMs={nowMs} />, {formatDuration(nowMs - startedAtMs)} ago
          </Setting>
          <Setting label="Member poll">Every {formatInterval(rollCallIntervalMs)}</Setting>
          <Setting label="Probes">Every {formatInterval(probeIntervalMs)}</Setting>
          {timeZone !== undefined && (
            <Setting label="Time zone" hint="Used in notifications, and by default on pages and in reports.">
              {timeZone}
            </Setting>
          )}
        </SettingList>
      </Panel>
      <Panel title="Configuration sources">
        <SettingList>
          <Setting label="Read from">
            <LongText text={source} label="Configuration source" />
          </Setting>
          {configFile === null ? (
            <Setting
              label="File"
              hint="Create rollcall.yaml or change the environment variables, then restart Rollcall."
            >
              None
            </Setting>
          ) : (
            <Setting
              label="File"
              hint="Changes apply when you save the file. Only listen and tls need a restart."
            >
              <div className="font-mono text-sm">
                <LongText text={configFile} label="Configuration file" />
              </div>
            </Setting>
          )}
        </SettingList>
        <div className="flex flex-col gap-3 border-t border-line px-5 py-3">
          <CommandLine description="Validate the configuration" command={command('check')} />
          <CommandLine
            description="Check the configuration, connections, certificates and history"
            command={command('doctor')}
          />
        </div>
      </Panel>
    </div>
  );
}

/** Keeps fractions of a second, because intervals can be as short as 0.5 s. */
const formatInterval = (ms: number): string => (ms < 60_000 ? `${ms / 1000} s` : formatDuration(ms));
