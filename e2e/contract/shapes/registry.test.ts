import { describe, expect, it } from 'vitest';
import { DOCUMENTED, bare, documentedDefinitions, documentedPathsOf } from './documented.ts';
import { fieldPathsOf } from './field-paths.ts';
import { SHAPES } from './registry.ts';

/** Fields that Incus and later LXD releases add. */
const ADDED = [
  'auth_user_name',
  'auth_user_method',
  'cpu.sockets[].cores[].flags',
  'load.Average1Min',
  'load.Average5Min',
  'load.Average10Min',
  'load.Processes',
  'child_count',
  'client_certificate',
  'environment.backup_metadata_version_range',
  'environment.instance_types',
  'environment.server_lts',
  'err_code',
  'replica_mode',
  'requestor.address',
  'requestor.protocol',
  'requestor.username',
];

/** Virtual functions are documented as cards, but have none in turn. */
const isOfNestedFunction = (path: string) => path.includes('.vfs[].sriov.');

const found = await documentedDefinitions();

describe('response schemas', () => {
  if ('missing' in found) {
    it.skip(`can't be compared: ${found.missing}`);
    return;
  }
  it.each(DOCUMENTED)('%s has every field that LXD documents for a %s', (endpoint, definition) => {
    const documented = bare(documentedPathsOf(found.definitions, definition));
    const declared = bare(fieldPathsOf(SHAPES[endpoint])).filter((path) => !ADDED.includes(path));
    expect(documented.length).toBeGreaterThan(1);
    expect(declared.toSorted()).toEqual(documented.filter((path) => !isOfNestedFunction(path)).toSorted());
  });
});
