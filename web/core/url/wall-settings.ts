/** Wall display settings. They are stored only in the URL, because the screen is unattended. */

import { suggest } from '~domain/text/suggest.ts';
import { type Zone, toZone } from '#web/lib/time/instant.ts';
import { THEMES, type Theme, defaultZone } from './display.tsx';
import { parseList } from './lists.ts';

/** Optional sections. The verdict, the members and the data age are always shown. */
export const WALL_PARTS = ['activity', 'quorum', 'clock', 'numbers'] as const;
export type WallPart = (typeof WALL_PARTS)[number];

/**
 * Minutes since midnight in the display's time zone. The range spans midnight if `toMin` is less than
 * `fromMin`.
 */
export type NightHours = { fromMin: number; toMin: number };

export type WallSettings = {
  theme: Theme;
  contrast: 'normal' | 'high';
  zone: Zone;
  /** How long each cluster is shown. Null shows all clusters on one screen. */
  rotateMs: number | null;
  /** Size multiplier. At 1, the display is readable from five meters. */
  scale: number;
  show: readonly WallPart[];
  /** The hours when the screen is dimmed. Null disables dimming. */
  night: NightHours | null;
  /** Whether to play a chime when the health level changes. */
  sound: boolean;
  /** Periodically shifts the image slightly to prevent burn-in. */
  shift: boolean;
};

export const WALL_DEFAULTS: WallSettings = {
  theme: 'dark',
  contrast: 'normal',
  get zone() {
    return defaultZone();
  },
  rotateMs: null,
  scale: 1,
  show: WALL_PARTS,
  night: null,
  sound: false,
  shift: true,
};

/** Valid ranges for `scale` and `rotateMs`. */
export const SCALES = { min: 0.5, max: 3 } as const;
const ROTATIONS_MS = { min: 5000, max: 3_600_000 } as const;

/** An unknown setting, or one with an invalid value that was replaced by the default. */
export type SettingProblem = { name: string; value: string; remedy: string };

type ParseResult<T> = { value: T } | { remedy: string };

/** Parses and serializes one setting. `write` returns null for the default, which is omitted from the URL. */
type Setting<T> = { read(text: string): ParseResult<T>; write(value: T): string | null };

const SETTINGS: { [Name in keyof WallSettings]: Setting<WallSettings[Name]> & { name: string } } = {
  theme: { name: 'theme', ...oneOf(THEMES, WALL_DEFAULTS.theme) },
  contrast: { name: 'contrast', ...oneOf(['normal', 'high'], WALL_DEFAULTS.contrast) },
  zone: {
    name: 'zone',
    read(text) {
      const zone = toZone(text);
      return zone === null ? { remedy: 'use UTC, local, or a name such as Europe/Berlin' } : { value: zone };
    },
    write: (zone) => (zone === WALL_DEFAULTS.zone ? null : zone),
  },
  rotateMs: { name: 'rotate', read: readRotation, write: (ms) => (ms === null ? null : formatRotation(ms)) },
  scale: {
    name: 'scale',
    read(text) {
      const scale = /^\d*\.?\d+$/.test(text) ? Number(text) : Number.NaN;
      return scale >= SCALES.min && scale <= SCALES.max
        ? { value: scale }
        : { remedy: `use a number from ${SCALES.min} to ${SCALES.max}, such as 1.2` };
    },
    write: (scale) => (scale === WALL_DEFAULTS.scale ? null : String(scale)),
  },
  show: {
    name: 'show',
    read(text) {
      const named = parseList(text);
      const show = WALL_PARTS.filter((part) => named.includes(part));
      return text !== 'none' && (named.length === 0 || show.length < new Set(named).size)
        ? { remedy: `use none, or a comma-separated list of ${WALL_PARTS.join(', ')}` }
        : { value: show };
    },
    write: (show) =>
      show.length === WALL_PARTS.length
        ? null
        : WALL_PARTS.filter((part) => show.includes(part)).join() || 'none',
  },
  night: { name: 'night', read: readNight, write: (night) => (night === null ? null : formatNight(night)) },
  sound: { name: 'sound', ...onOff(WALL_DEFAULTS.sound) },
  shift: { name: 'shift', ...onOff(WALL_DEFAULTS.shift) },
};

/** The setting names, in the order in which they appear in the URL. */
const KEYS = ['theme', 'contrast', 'zone', 'rotateMs', 'scale', 'show', 'night', 'sound', 'shift'] as const;
const NAMES: readonly string[] = Object.values(SETTINGS).map(({ name }) => name);

/** Parameters that links from other pages may carry over. The wall ignores them without a warning. */
const IGNORED_PARAMS: readonly string[] = ['at'];

/** Parses the settings in a URL, using the default for missing and invalid values. */
export function parseWallSettings(params: URLSearchParams): {
  settings: WallSettings;
  problems: SettingProblem[];
} {
  const problems: SettingProblem[] = [];
  const settings = { ...WALL_DEFAULTS };
  const read = <Name extends keyof WallSettings>(key: Name, into: Pick<WallSettings, Name>): void => {
    const { name, read: readText } = SETTINGS[key];
    const text = params.get(name);
    if (text === null) return;
    const reading = readText(text.trim());
    if ('value' in reading) into[key] = reading.value;
    else problems.push({ name, value: text, remedy: reading.remedy });
  };
  for (const key of KEYS) read(key, settings);
  for (const name of new Set(params.keys())) {
    if (!NAMES.includes(name) && !IGNORED_PARAMS.includes(name))
      problems.push(unknownSetting(name, params.get(name)));
  }
  return { settings, problems };
}

function unknownSetting(name: string, value: string | null): SettingProblem {
  const suggestion = suggest(name, NAMES);
  const remedy = suggestion === undefined ? 'unknown setting' : `unknown setting, try ${suggestion}`;
  return { name, value: value ?? '', remedy };
}

/** Serializes the settings, omitting defaults. */
export function wallParams(settings: WallSettings): URLSearchParams {
  const params = new URLSearchParams();
  const write = <Name extends keyof WallSettings>(key: Name, value: WallSettings[Name]): void => {
    const text = SETTINGS[key].write(value);
    if (text !== null) params.set(SETTINGS[key].name, text);
  };
  for (const key of KEYS) write(key, settings[key]);
  return params;
}

function oneOf<T extends string>(choices: readonly T[], defaultValue: T): Setting<T> {
  return {
    read(text) {
      const value = choices.find((each) => each === text);
      return value === undefined ? { remedy: `use one of ${choices.join(', ')}` } : { value };
    },
    write: (value) => (value === defaultValue ? null : value),
  };
}

function onOff(defaultValue: boolean): Setting<boolean> {
  return {
    read: (text) =>
      text === 'on' || text === 'off' ? { value: text === 'on' } : { remedy: 'use on or off' },
    write: (value) => (value === defaultValue ? null : value ? 'on' : 'off'),
  };
}

const UNITS_MS: Readonly<Record<string, number>> = { s: 1000, m: 60_000, h: 3_600_000 };

function readRotation(text: string): ParseResult<number | null> {
  const [, digits = '', unit = ''] = /^(\d{1,6})([smh])$/.exec(text) ?? [];
  const ms = Number(digits) * (UNITS_MS[unit] ?? Number.NaN);
  return ms >= ROTATIONS_MS.min && ms <= ROTATIONS_MS.max
    ? { value: ms }
    : { remedy: 'use a duration from 5s to 1h, such as 30s' };
}

function formatRotation(ms: number): string {
  const unit = ['h', 'm', 's'].find((each) => ms % (UNITS_MS[each] ?? Infinity) === 0) ?? 's';
  return `${Math.round(ms / (UNITS_MS[unit] ?? 1000))}${unit}`;
}

const NIGHT = /^([01]\d|2[0-3]):([0-5]\d)-([01]\d|2[0-3]):([0-5]\d)$/;

function readNight(text: string): ParseResult<NightHours | null> {
  const [all, fromHour, fromMinute, toHour, toMinute] = NIGHT.exec(text) ?? [];
  const night = {
    fromMin: Number(fromHour) * 60 + Number(fromMinute),
    toMin: Number(toHour) * 60 + Number(toMinute),
  };
  return all === undefined || night.fromMin === night.toMin
    ? { remedy: 'use two different times of day, such as 22:00-07:00' }
    : { value: night };
}

const twoDigits = (value: number): string => String(value).padStart(2, '0');
const formatMinute = (min: number): string => `${twoDigits(Math.floor(min / 60))}:${twoDigits(min % 60)}`;

const formatNight = ({ fromMin, toMin }: NightHours): string =>
  `${formatMinute(fromMin)}-${formatMinute(toMin)}`;
