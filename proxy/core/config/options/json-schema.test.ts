/** Generates docs/rollcall.schema.json. After changing an option, run this test with `--update`. */

import { globSync, readFileSync } from 'node:fs';
import { Ajv } from 'ajv';
import { format } from 'oxfmt';
import { expect, test } from 'vitest';
import { parse as parseYaml } from 'yaml';
import { z } from 'zod';
import { fileWith, parse, problemsOf } from '../testing/settings.ts';
import { RootOptions } from './root.ts';

const schema = {
  ...z.toJSONSchema(RootOptions, {
    target: 'draft-07',
    io: 'input',
    override({ zodSchema, jsonSchema }) {
      // Zod omits the `default` in the metadata of a schema that transforms its input.
      jsonSchema.default ??= z.globalRegistry.get(zodSchema)?.['default'];
      // An editor would insert `{}` instead of opening the section.
      if (jsonSchema.type === 'object') delete jsonSchema.default;
      if (jsonSchema.type !== 'string') return;
      // Editors read `8443` and `true` as a number and a boolean, which Rollcall accepts as text. With
      // boolean among the types, they would offer true and false for every option.
      delete jsonSchema.type;
      jsonSchema.anyOf ??= [{ type: 'string' }, { not: { type: ['object', 'array', 'null'] } }];
    },
  }),
  // A file with only comments is null.
  type: ['object', 'null'],
  patternProperties: { '^x-': { description: 'Ignored, so that it can hold YAML anchors.' } },
};
const validate = new Ajv({ allErrors: true, strictTypes: false, keywords: ['patternErrorMessage'] }).compile(
  schema,
);

/** Reads the text as an editor does, with numbers and booleans. */
function editorErrors(yaml: string): string[] {
  validate(parseYaml(yaml, { merge: true }));
  return (validate.errors ?? []).map(({ keyword, instancePath }) => `${keyword} ${instancePath}`);
}

test('the shipped schema matches the declared options', async () => {
  const { code } = await format('schema.json', JSON.stringify(schema), { printWidth: 110 });
  await expect(code).toMatchFileSnapshot('../../../../docs/rollcall.schema.json');
});

test('every option has a description', () => {
  const undescribed = (node: unknown): string[] =>
    Object.entries(typeof node === 'object' && node !== null ? node : {}).flatMap(([key, child]) => [
      ...(key === 'properties' ? Object.keys(child).filter((name) => !child[name].description) : []),
      ...undescribed(child),
    ]);
  expect(undescribed(schema)).toEqual([]);
});

test('accepts the examples in the manual', () => {
  const examples = globSync(`${import.meta.dirname}/../../../../docs/**/*.md`)
    .flatMap((path) => readFileSync(path, 'utf8').match(/(?<=```yaml\n).*?(?=```)/gs) ?? [])
    .map((yaml) =>
      /^- .*type: /.test(yaml) ? `alerts:\n  channels:\n${yaml.replaceAll(/^/gm, '    ')}` : yaml,
    )
    // Other examples configure Prometheus or another program.
    .filter((yaml) =>
      Object.keys(RootOptions.shape).some(
        (key) => new RegExp(`^ *${key}:`).test(yaml) || yaml.includes(`\n${key}:`),
      ),
    );
  expect(examples.length).toBeGreaterThan(10);
  for (const yaml of examples) {
    // An excerpt of a cluster omits its connection options.
    const errors = editorErrors(yaml).filter((error) => !/^required \/clusters\/\d+$/.test(error));
    expect(errors, yaml).toEqual([]);
  }
});

test.each([
  '# Only a comment.',
  'alerts: {}\nintervals: {}\nhistory: { keep: {} }',
  'x-shared: &shared { probe: 1m 30s }\nintervals: { <<: *shared }',
  'alerts: { remind: false, after: "${SECONDS}s" }',
  'alerts: { remind: Off, channels: [{ type: "${TYPE}", url: "https://x", projects: 7, levels: ["critical,"] }] }',
  'alerts: { channels: [{ type: telegram, token: "1:a", chat: -100, topic: 42, projects: [a] }] }',
  fileWith({ name: 'name: 2024', labels: 'labels: { rack: 7, spare: true }', healing: 'healing: on' }),
  fileWith({
    flag: 'allowWriteAccess: "True"',
    limits: 'thresholds: { pool: { notice: 80, degraded: 90% } }',
  }),
])('editors and Rollcall both accept %j', (yaml) => {
  expect(problemsOf(parse(yaml, { SECONDS: '5', TYPE: 'slack' }))).toEqual([]);
  expect(editorErrors(yaml)).toEqual([]);
});

test.each([
  ['lissen: :80', 'additionalProperties '],
  ['listen: 8484', 'anyOf /listen'],
  ['hosts: []', 'minItems /hosts'],
  ['alerts:', 'type /alerts'],
  ['tls: { cert: own.crt }', 'required /tls'],
  ['intervals: { probe: 2 }', 'anyOf /intervals/probe'],
  ['history: { maxSize: large }', 'anyOf /history/maxSize'],
  ['alerts: { channels: [{ type: slak, url: "https://x" }] }', 'enum /alerts/channels/0/type'],
  [fileWith({ flag: 'allowWriteAccess: maybe' }), 'enum /clusters/0/allowWriteAccess'],
  [fileWith({ ignore: 'ignore: [all]' }), 'enum /clusters/0/ignore/0'],
  [fileWith({ limits: 'thresholds: { instanceDisk: 0.9 }' }), 'minimum /clusters/0/thresholds/instanceDisk'],
])('editors and Rollcall both reject %j', (yaml, error) => {
  expect(parse(yaml).ok).toBe(false);
  expect(editorErrors(yaml)).toContain(error);
});
