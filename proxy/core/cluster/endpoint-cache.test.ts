import { mkdir, mkdtemp, readFile, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { type KnownAddresses, NO_ADDRESSES } from '../lxd/endpoints.ts';
import { createEndpointCache } from './endpoint-cache.ts';

const KNOWN: KnownAddresses = {
  endpoints: ['https://10.0.0.1:8443', 'https://10.0.0.2:8443'],
  routes: {
    'https://10.0.0.1:8443': { via: 'endpoint', origin: 'https://gateway.example.org' },
    'https://10.0.0.2:8443': { via: 'none' },
  },
  shared: ['https://balancer.example.org'],
};
const only = (url: string): KnownAddresses => ({ ...NO_ADDRESSES, endpoints: [url] });

let dir: string;
let troubles: unknown[];
const memoryIn = (dataDir: string) => createEndpointCache(dataDir, (error) => troubles.push(error));

beforeEach(async () => {
  troubles = [];
  const made = await mkdtemp(join(tmpdir(), 'rollcall-memory-'));
  onTestFinished(() => rm(made, { recursive: true, force: true }));
  dir = made;
});

describe('cached endpoints', () => {
  it('are loaded per cluster by the next run', async () => {
    const memory = memoryIn(dir);
    await memory.save('prod', KNOWN);
    await memory.save('test', NO_ADDRESSES);
    const next = memoryIn(dir);
    expect([await next.load('prod'), await next.load('test'), await next.load('other')]).toEqual([
      KNOWN,
      NO_ADDRESSES,
      NO_ADDRESSES,
    ]);
    expect(troubles).toEqual([]);
  });

  it('are loaded from the file of an earlier release', async () => {
    await writeFile(join(dir, 'prod.endpoints.json'), '{"endpoints":["https://10.0.0.1:8443"]}');
    expect(await memoryIn(dir).load('prod')).toEqual(only('https://10.0.0.1:8443'));
  });

  it('do not need an existing directory', async () => {
    const below = join(dir, 'not', 'yet');
    await memoryIn(below).save('prod', KNOWN);
    expect(await memoryIn(below).load('prod')).toEqual(KNOWN);
  });

  it('reflect the last of many concurrent writes', async () => {
    const memory = memoryIn(dir);
    const lists = Array.from({ length: 20 }, (_, index) => only(`https://10.0.1.${index}:8443`));
    await Promise.all(lists.map((list) => memory.save('prod', list)));
    expect(await memory.load('prod')).toEqual(lists.at(-1));
    expect(troubles).toEqual([]);
  });

  it('are replaced atomically, leaving no temporary files', async () => {
    const memory = memoryIn(dir);
    await memory.save('prod', only('https://10.0.0.9:8443'));
    const seen = new Set<string>();
    const writing = new Set([1, 2, 3, 4, 5]);
    const written = [...writing].map(async (number) => {
      await memory.save('prod', KNOWN);
      writing.delete(number);
    });
    while (writing.size > 0) seen.add(await readFile(join(dir, 'prod.endpoints.json'), 'utf8'));
    await Promise.all(written);
    for (const text of seen) expect(JSON.parse(text)).toHaveProperty('endpoints');
    expect(await readdir(dir)).toEqual(['prod.endpoints.json']);
  });
});

describe('cache errors', () => {
  it.each(['', '{', 'null', '[]', '{"endpoints":"https://10.0.0.1"}', '{"endpoints":[1]}', '\0\0\0'])(
    'a file containing %j is reported and loads nothing',
    async (text) => {
      await writeFile(join(dir, 'prod.endpoints.json'), text);
      expect(await memoryIn(dir).load('prod')).toEqual(NO_ADDRESSES);
      expect(troubles).toHaveLength(1);
    },
  );

  it('a directory in place of the file is reported and is not fatal', async () => {
    await mkdir(join(dir, 'prod.endpoints.json'));
    const memory = memoryIn(dir);
    expect(await memory.load('prod')).toEqual(NO_ADDRESSES);
    await memory.save('prod', KNOWN);
    expect(troubles).toHaveLength(2);
  });

  it('each failure to create the directory is reported, and the next write retries', async () => {
    const file = join(dir, 'file');
    await writeFile(file, '');
    const memory = memoryIn(join(file, 'data'));
    await memory.save('prod', KNOWN);
    expect(troubles).toHaveLength(1);
    await rm(file);
    await memory.save('prod', KNOWN);
    expect(await memory.load('prod')).toEqual(KNOWN);
    expect(troubles).toHaveLength(1);
  });
});
