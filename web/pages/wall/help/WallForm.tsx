import { useMemo } from 'react';
import type { ClusterSummary } from '~wire/api.ts';
import { compareNatural } from '../../../lib/natural.ts';
import type { WallChoice } from '../../../url/wall-link.ts';
import {
  SCALES,
  type SettingProblem,
  WALL_PARTS,
  type WallPart,
  type WallSettings,
} from '../../../url/wall-settings.ts';
import { CheckboxField, control, Field, ParamName, OptionSelect, FieldHint } from './fields.tsx';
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
  activity: 'Recent changes',
  quorum: 'Database voters and fault tolerance',
  clock: 'Clock',
  numbers: 'Load, memory, storage and instances on tiles',
};
const ROTATIONS_S = [10, 15, 30, 60, 120, 300] as const;
const ALL = 'all';

/** Form for the wall settings. Each change updates the link immediately. */
export function WallForm({ choice, problems, clusters, onChange }: WallFormProps) {
  const { cluster, settings } = choice;
  const set = (change: Partial<WallSettings>): void =>
    onChange({ cluster, settings: { ...settings, ...change } });
  const zones = useMemo(() => ['utc', 'local', ...Intl.supportedValuesOf('timeZone')], []);
  const problemOf = (name: string) => problems.find((problem) => problem.name === name);
  const names = clusters.toSorted((a, b) => compareNatural(a.name, b.name));
  const clusterExists = cluster === null || names.some(({ key }) => key === cluster);
  return (
    <form className="flex flex-col gap-5" onSubmit={(event) => event.preventDefault()}>
      <Field
        label="Cluster"
        hint="When all clusters are shown, the one with the worst status gets the most space."
      >
        {(ids) => (
          <select
            {...ids}
            value={cluster ?? ALL}
            onChange={({ target }) =>
              onChange({ cluster: target.value === ALL ? null : target.value, settings })
            }
            className={control}
          >
            <option value={ALL}>All clusters</option>
            {names.map(({ key, name }) => (
              <option key={key} value={key}>
                {name}
              </option>
            ))}
            {!clusterExists && <option value={cluster}>{cluster} (not found)</option>}
          </select>
        )}
      </Field>
      <Field
        label="Rotate"
        name="rotate"
        problem={problemOf('rotate')}
        hint="Cycles through all clusters. If any has a problem, only those with the worst status are shown."
      >
        {(ids) => (
          <select
            {...ids}
            disabled={cluster !== null}
            value={settings.rotateMs ?? ''}
            onChange={({ target }) => set({ rotateMs: target.value === '' ? null : Number(target.value) })}
            className={control}
          >
            <option value="">Off (all on one screen)</option>
            {rotationsWith(settings.rotateMs).map((seconds) => (
              <option key={seconds} value={seconds * 1000}>
                {seconds % 60 === 0 ? `${seconds / 60} min each` : `${seconds} s each`}
              </option>
            ))}
          </select>
        )}
      </Field>
      <Field
        label="Theme"
        name="theme"
        problem={problemOf('theme')}
        hint="The dark theme is easier on eyes and screens."
      >
        {(ids) => (
          <OptionSelect
            ids={ids}
            labels={THEMES}
            value={settings.theme}
            onChoose={(theme) => set({ theme })}
          />
        )}
      </Field>
      <Field
        label="Contrast"
        name="contrast"
        problem={problemOf('contrast')}
        hint="Use high contrast in bright rooms."
      >
        {(ids) => (
          <OptionSelect
            ids={ids}
            labels={CONTRASTS}
            value={settings.contrast}
            onChoose={(contrast) => set({ contrast })}
          />
        )}
      </Field>
      <Field
        label="Time zone"
        name="zone"
        problem={problemOf('zone')}
        hint="Applies to all displayed times and to night mode."
      >
        {(ids) => (
          <select
            {...ids}
            value={settings.zone}
            onChange={({ target }) => set({ zone: target.value })}
            className={control}
          >
            {[...new Set([...zones, settings.zone])].map((zone) => (
              <option key={zone} value={zone}>
                {zone === 'utc' ? 'UTC' : zone === 'local' ? 'Device time zone' : zone}
              </option>
            ))}
          </select>
        )}
      </Field>
      <Field
        label="Size"
        name="scale"
        problem={problemOf('scale')}
        hint="Size 1 is readable from 5 meters. Size 2 is readable from 10 meters but shows less."
      >
        {(ids) => (
          <span className="flex items-center gap-3">
            <input
              {...ids}
              type="range"
              min={SCALES.min}
              max={SCALES.max}
              step={0.1}
              value={settings.scale}
              onChange={({ target }) => set({ scale: Number(target.value) })}
              className="w-56 max-w-full accent-accent"
            />
            <output>{settings.scale}</output>
          </span>
        )}
      </Field>
      <fieldset className="flex flex-col gap-1">
        <legend className="pb-1 font-semibold">
          Show <ParamName name="show" />
        </legend>
        {WALL_PARTS.map((part) => (
          <CheckboxField
            key={part}
            label={PART_LABELS[part]}
            checked={settings.show.includes(part)}
            onCheck={(checked) =>
              set({
                show: WALL_PARTS.filter((each) => (each === part ? checked : settings.show.includes(each))),
              })
            }
          />
        ))}
        <FieldHint
          problem={problemOf('show')}
          hint="Cluster status, members and data age are always shown."
        />
      </fieldset>
      <NightField night={settings.night} problem={problemOf('night')} onChange={(night) => set({ night })} />
      <fieldset className="flex flex-col gap-1">
        <legend className="pb-1 font-semibold">Other</legend>
        <CheckboxField
          label="Sound"
          name="sound"
          checked={settings.sound}
          onCheck={(sound) => set({ sound })}
        />
        <FieldHint
          problem={problemOf('sound')}
          hint="Plays a chime when the cluster status changes. Most browsers block sound until you press a key or click."
        />
        <CheckboxField
          label="Shift the image by one pixel every minute"
          name="shift"
          checked={settings.shift}
          onCheck={(shift) => set({ shift })}
        />
        <FieldHint problem={problemOf('shift')} hint="Prevents burn-in." />
      </fieldset>
    </form>
  );
}

const rotationsWith = (ms: number | null): number[] =>
  [...new Set([...ROTATIONS_S, ...(ms === null ? [] : [ms / 1000])])].toSorted((a, b) => a - b);
