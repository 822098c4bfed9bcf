/** Extracts the progress text from an operation's `metadata`, which can also contain secrets. */

/** `create_instance_from_image_unpack_progress`, `download_progress`, `fs_progress`, ... */
const PROGRESS_KEY = /^[a-z_]{0,60}_progress$/;
/**
 * `Unpack: 45% (977.27MB/s)`, `rootfs: 1.25GB (30.1MB/s)`, `45%`: a label, a percentage or size, and a speed.
 */
const PROGRESS_VALUE =
  /^(?:[\w .-]{1,40}: )?(?:\d{1,3}%|\d+(?:\.\d+)?[kMGTP]?B)(?: \(\d+(?:\.\d+)?[kMGTP]?B\/s\))?$/;
/**
 * `Migrating "web-1" in project "default" to "node-2"`: the current step of an evacuation, restore or
 * healing.
 */
const MOVE_VALUE =
  /^(?:Migrating|Stopping|Starting) "[\w.-]{1,63}" in project "[^"]{1,63}"(?: (?:to|from) "[^"]{1,63}")?$/;
const VALUES = [PROGRESS_VALUE, MOVE_VALUE];

/** Returns the first progress text that matches a known format, or null. */
export function progressOf(metadata: unknown): string | null {
  if (typeof metadata !== 'object' || metadata === null) return null;
  for (const [key, value] of Object.entries(metadata)) {
    if (PROGRESS_KEY.test(key) && typeof value === 'string' && VALUES.some((pattern) => pattern.test(value)))
      return value;
  }
  return null;
}
