import type { SettingsResponse } from '~wire/settings.ts';
import type { SettingsSection } from '#web/core/url/settings-paths.ts';

export const SECTION_LABELS: Readonly<Record<SettingsSection, string>> = {
  clusters: 'Clusters',
  access: 'Access',
  tokens: 'Tokens and displays',
  storage: 'Storage',
  audit: 'Audit log',
  about: 'About',
};

export type SectionProps = {
  settings: SettingsResponse;
  /** The `--config` argument to append to commands. Null if the path cannot be safely quoted for a shell. */
  configOption: string | null;
  nowMs: number;
};
