import { expect, test } from 'vitest';
import { parseConfigFile } from '#core/config/config-file.ts';
import { reportShape } from '#core/config/file-schema.ts';
import { ConfigDiagnostics } from '#core/config/problems.ts';
import { EXAMPLE_CONFIG } from './example-config.ts';

test('the example contains only known options when they are uncommented', () => {
  const findings = new ConfigDiagnostics();
  const text = EXAMPLE_CONFIG.replaceAll(/^# (?=[a-z]+:| )/gm, '');
  const file = parseConfigFile(text, { name: 'rollcall.yaml', directory: '/', env: {} }, findings);
  if (file !== null) reportShape(file, findings);
  expect(findings.problems).toEqual([]);
  expect(Object.keys(file?.data ?? {})).toEqual(['listen', 'hosts', 'tls', 'alerts', 'history', 'data']);
});
