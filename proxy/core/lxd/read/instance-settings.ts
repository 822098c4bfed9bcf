/** Reduces the configuration and the devices of an instance to what shows the difference that an edit made. */

import { createHmac, createSecretKey, randomBytes } from 'node:crypto';
import type { Setting, Settings } from '#core/domain/edits/differences.ts';
import { isHarmlessDeviceOption, isHarmlessKey } from '#core/domain/edits/harmless-keys.ts';
import { toSavedSettings } from '#core/domain/edits/saved-settings.ts';
import type { Instance } from '#core/wire/instance.ts';
import type { MonitoredInstance } from '#core/wire/placement.ts';

/** A symbol survives copies of an instance, but JSON omits it, so the digests cannot leave the process. */
const SETTINGS = Symbol('settings');

export const withSettings = (settings: Settings): object => ({ [SETTINGS]: settings });

/** Returns undefined for an instance that was not read by this process, or was listed without its configuration. */
export const settingsOf = (instance: Instance & { [SETTINGS]?: Settings }): Settings | undefined =>
  instance[SETTINGS];

/** Replaces the settings of a reading with those that history may keep. */
export function withSavedSettings(reading: MonitoredInstance & { [SETTINGS]?: Settings }): MonitoredInstance {
  const { [SETTINGS]: settings, ...instance } = reading;
  return settings === undefined ? instance : { ...instance, settings: toSavedSettings(settings) };
}

/** Node.js takes several times as long to start an HMAC with a buffer as with a key object. */
const DIGEST_KEY = createSecretKey(randomBytes(32));
/** 66 bits. */
const DIGEST_LENGTH = 11;
const MAX_TEXT = 100;
/** The server writes these itself, on every start and for every new image. */
const IGNORED_KEY = /^(?:volatile|image)\./;

const shorten = (text: string): string => text.slice(0, MAX_TEXT).toWellFormed();

function settingOf(value: unknown, isShown: boolean, isInherited: boolean): Setting {
  const text = String(value);
  const digest = (): string =>
    createHmac('sha256', DIGEST_KEY).update(text).digest('base64url').slice(0, DIGEST_LENGTH);
  return { value: isShown ? shorten(text) : digest(), isShown, isInherited };
}

/** Takes an instance as the server sends it. */
export function reduceSettings(instance: unknown): Settings {
  const { config, devices, expanded_config, expanded_devices, profiles, description } = Object(instance);
  const entries: [string, Setting][] = [];
  if (Array.isArray(profiles) && profiles.length > 0)
    entries.push(['profiles', settingOf(profiles.join(' '), true, false)]);
  if (description) entries.push(['description', settingOf(description, false, false)]);
  for (const [key, value] of Object.entries(Object(expanded_config)))
    if (!IGNORED_KEY.test(key))
      entries.push([shorten(key), settingOf(value, isHarmlessKey(key), !Object.hasOwn(Object(config), key))]);
  for (const [name, device] of Object.entries(Object(expanded_devices))) {
    const { type, ...options } = Object(device);
    const [key, isInherited] = [shorten(`${type} ${name}`), !Object.hasOwn(Object(devices), name)];
    entries.push([key, { value: '', isShown: false, isInherited }]);
    for (const [option, value] of Object.entries(options))
      entries.push([
        `${key} ${shorten(option)}`,
        settingOf(value, isHarmlessDeviceOption(option), isInherited),
      ]);
  }
  return Object.fromEntries(entries);
}
