/** The URLs of the settings sections. The proxy lists them too, in `http/plugins/static.ts`. */
export const SETTINGS_SECTIONS = ['clusters', 'access', 'tokens', 'storage', 'audit', 'about'] as const;
export type SettingsSection = (typeof SETTINGS_SECTIONS)[number];
