import { useMemo } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { defaultZone } from '#web/core/url/display.tsx';
import {
  SCALES,
  type SettingProblem,
  WALL_PARTS,
  type WallPart,
  type WallSettings,
} from '#web/core/url/wall-settings.ts';
import { compareNatural } from '#web/lib/text/natural.ts';
import { Checkbox, Field, Input, Select } from '#web/ui/Field.tsx';
import type { WallChoice } from '../url/wall-link.ts';
import { FieldGroup, GroupNote, OptionField, problemText } from './fields.tsx';
import { NightField } from './NightField.tsx';

type WallFormProps = {
  choice: WallChoice;
  problems: readonly SettingProblem[];
  clusters: readonly ClusterSummary[];
  onChange(choice: WallChoice): void;
};

const THEMES = { dark: 'Dark', light: 'Light', system: 'System' } as const;
const CONTRASTS = { normal: 'Normal', high: 'High' } as const;
const PART_LABELS: Readonly<Record<WallPart, string>> = {
  activity: 'Last incident',
  quorum: 'Quorum while a voter is missing',
  clock: 'Clock',
  numbers: 'Running instances, memory and storage on tiles',
};
const ROTATIONS_S = [10, 15, 30, 60, 120, 300] as const;
const ALL = 'all';

/** Form for the wall settings. Each change updates the link immediately. */
export function WallForm({ choice, problems, clusters, onChange }: WallFormProps) {
  const { cluster, settings } = choice;
  const set = (change: Partial<WallSettings>): void =>
    onChange({ cluster, settings: { ...settings, ...change } });
  const zones = useMemo(() => [defaultZone(), 'utc', 'local', ...Intl.supportedValuesOf('timeZone')], []);
  const errorOf = (name: string) => problemText(problems.find((problem) => problem.name === name));
  const names = clusters.toSorted((a, b) => compareNatural(a.name, b.name));
  const clusterExists = cluster === null || names.some(({ key }) => key === cluster);
  return (
    <form className="flex max-w-[26rem] flex-col gap-4" onSubmit={(event) => event.preventDefault()}>
      <Field
        label="Cluster"
        hint="All clusters share one screen. The problem that needs attention first gets the most space."
      >
        {(ids) => (
          <Select
            {...ids}
            value={cluster ?? ALL}
            onChange={({ target }) =>
              onChange({ cluster: target.value === ALL ? null : target.value, settings })
            }
          >
            <option value={ALL}>All clusters</option>
            {names.map(({ key, name }) => (
              <option key={key} value={key}>
                {name}
              </option>
            ))}
            {!clusterExists && <option value={cluster}>{cluster} (not found)</option>}
          </Select>
        )}
      </Field>
      <Field
        label="Rotate"
        error={errorOf('rotate')}
        hint="Cycles through all clusters. While a problem is unacknowledged, healthy clusters are skipped."
      >
        {(ids) => (
          <Select
            {...ids}
            disabled={cluster !== null}
            value={settings.rotateMs ?? ''}
            onChange={({ target }) => set({ rotateMs: target.value === '' ? null : Number(target.value) })}
          >
            <option value="">Off (all on one screen)</option>
            {rotationsWith(settings.rotateMs).map((seconds) => (
              <option key={seconds} value={seconds * 1000}>
                {seconds % 60 === 0 ? `${seconds / 60} min each` : `${seconds} s each`}
              </option>
            ))}
          </Select>
        )}
      </Field>
      <OptionField
        label="Theme"
        error={errorOf('theme')}
        hint="The dark theme is easier on eyes and screens."
        labels={THEMES}
        value={settings.theme}
        onChoose={(theme) => set({ theme })}
      />
      <OptionField
        label="Contrast"
        error={errorOf('contrast')}
        hint="Use high contrast in bright rooms."
        labels={CONTRASTS}
        value={settings.contrast}
        onChoose={(contrast) => set({ contrast })}
      />
      <Field
        label="Time zone"
        error={errorOf('zone')}
        hint="Applies to all displayed times and to night mode."
      >
        {(ids) => (
          <Select {...ids} value={settings.zone} onChange={({ target }) => set({ zone: target.value })}>
            {[...new Set([...zones, settings.zone])].map((zone) => (
              <option key={zone} value={zone}>
                {zone === 'utc' ? 'UTC' : zone === 'local' ? 'Device time zone' : zone}
              </option>
            ))}
          </Select>
        )}
      </Field>
      <Field
        label="Size"
        error={errorOf('scale')}
        hint="Size 1 is readable from 5 meters. Size 2 is readable from 10 meters but shows less."
      >
        {(ids) => (
          <span className="flex items-center gap-3">
            <Input
              {...ids}
              type="range"
              min={SCALES.min}
              max={SCALES.max}
              step={0.1}
              value={settings.scale}
              onChange={({ target }) => set({ scale: Number(target.value) })}
              className="flex-1 border-0 bg-transparent! px-0! accent-accent"
            />
            <output className="w-6 text-right">{settings.scale}</output>
          </span>
        )}
      </Field>
      <FieldGroup legend="Show">
        {WALL_PARTS.map((part) => (
          <Checkbox
            key={part}
            checked={settings.show.includes(part)}
            onChange={({ target: { checked } }) =>
              set({
                show: WALL_PARTS.filter((each) => (each === part ? checked : settings.show.includes(each))),
              })
            }
          >
            {PART_LABELS[part]}
          </Checkbox>
        ))}
        <GroupNote error={errorOf('show')} hint="Cluster status, members and data age are always shown." />
      </FieldGroup>
      <NightField night={settings.night} error={errorOf('night')} onChange={(night) => set({ night })} />
      <FieldGroup legend="Other">
        <Checkbox checked={settings.sound} onChange={({ target: { checked: sound } }) => set({ sound })}>
          Sound
        </Checkbox>
        <GroupNote
          error={errorOf('sound')}
          hint="Plays a chime for each new problem and each recovery. Most browsers block sound until you press a key or click."
        />
        <Checkbox checked={settings.shift} onChange={({ target: { checked: shift } }) => set({ shift })}>
          Shift the image by one pixel every minute
        </Checkbox>
        <GroupNote error={errorOf('shift')} hint="Prevents burn-in." />
      </FieldGroup>
    </form>
  );
}

const rotationsWith = (ms: number | null): number[] =>
  [...new Set([...ROTATIONS_S, ...(ms === null ? [] : [ms / 1000])])].toSorted((a, b) => a - b);
