import { expect, it } from 'vitest';
import { OperationSchema } from './operations.ts';

it.each([
  ['', 200, '/1.0/instances/docs'],
  ['Renaming of running instance not allowed', 400, '/1.0/instances/wiki'],
])(
  'names the instance that exists after a rename on LXD 6.10 with the error %j',
  (err, status_code, subject) => {
    const metadata = { original_entity_url: '/1.0/instances/wiki', entity_url: '/1.0/instances/docs' };
    const operation = OperationSchema.parse({
      id: 'a',
      description: 'Renaming instance',
      status_code,
      err,
      metadata,
    });
    expect(operation.subjects).toEqual([subject]);
  },
);
