/** Extracts the progress text from an operation's `metadata`, which can also contain secrets. */

/** Matches metadata keys such as `download_progress` and `create_instance_from_image_unpack_progress`. */
const PROGRESS_KEY = /^[a-z_]{0,60}_progress$/;
/**
 * Matches a percentage or size with an optional label and speed, such as `45%`, `Unpack: 45% (977.27MB/s)` or
 * `rootfs: 1.25GB (30.1MB/s)`.
 */
const PROGRESS_VALUE =
  /^(?:[\w .-]{1,40}: )?(?:\d{1,3}%|\d+(?:\.\d+)?[kMGTP]?B)(?: \(\d+(?:\.\d+)?[kMGTP]?B\/s\))?$/;
/**
 * Matches the current step of an evacuation, restore or healing, such as `Migrating "web-1" in project
 * "default" to "node-2"`.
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
