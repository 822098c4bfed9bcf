/** The URLs of the settings sections. The proxy lists them too, in `http/plugins/static.ts`. */
export const SETTINGS_SECTIONS = ['clusters', 'access', 'tokens', 'storage', 'audit', 'about'] as const;
export type SettingsSection = (typeof SETTINGS_SECTIONS)[number];

/** `cluster` selects a cluster in the clusters section. */
export const settingsPath = (section: SettingsSection, cluster?: string): string =>
  `/settings/${section}${cluster === undefined ? '' : `?cluster=${encodeURIComponent(cluster)}`}`;
