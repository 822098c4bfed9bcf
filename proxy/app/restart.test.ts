import { describe, expect, it } from 'vitest';
import { createRestarter } from './restart.ts';

/** Fake runs that log their lifecycle. A run named in `slow` starts only after its promise resolves. */
function stage(slow: Readonly<Record<string, Promise<void>>> = {}) {
  const told: string[] = [];
  const handover = createRestarter(async (name: string) => {
    told.push(`start ${name}`);
    await slow[name];
    if (name === 'broken') throw new Error('the address is in use');
    told.push(`serve ${name}`);
    return { name, close: async () => void told.push(`close ${name}`) };
  });
  return { handover, told };
}

describe('service restart', () => {
  it('closes the current run before starting the next', async () => {
    const { handover, told } = stage();
    expect((await handover.serve('demo'))?.name).toBe('demo');
    expect((await handover.serve('prod'))?.name).toBe('prod');
    expect(told).toEqual(['start demo', 'serve demo', 'close demo', 'start prod', 'serve prod']);
  });

  it('starts one run for duplicate requests, and retries after a failure', async () => {
    const { handover, told } = stage();
    await handover.serve('demo');
    await Promise.all([handover.serve('prod'), handover.serve('prod')]);
    expect(told.filter((line) => line === 'start prod')).toHaveLength(1);
    for (let time = 0; time < 2; time++) await expect(handover.serve('broken')).rejects.toThrow('in use');
    await handover.close();
    expect(told.filter((line) => line === 'start broken')).toHaveLength(2);
  });

  it('closes the current run', async () => {
    const { handover, told } = stage();
    await handover.serve('demo');
    await handover.serve('prod');
    await handover.close();
    expect(told.at(-1)).toBe('close prod');
    expect(told.filter((line) => line === 'close demo')).toHaveLength(1);
  });

  it('waits for a starting run, then closes it', async () => {
    const gate = Promise.withResolvers<void>();
    const { handover, told } = stage({ prod: gate.promise });
    await handover.serve('demo');
    const next = handover.serve('prod');
    await expect.poll(() => told.at(-1)).toBe('start prod');
    const closed = handover.close();
    gate.resolve();
    await Promise.all([next, closed]);
    expect(told.slice(-2)).toEqual(['serve prod', 'close prod']);
  });

  it('starts nothing after closing', async () => {
    const { handover, told } = stage();
    await handover.serve('demo');
    const next = handover.serve('prod');
    await handover.close();
    expect(await next).toBeNull();
    expect(told).toEqual(['start demo', 'serve demo', 'close demo']);
  });

  it('reports a failed start to the caller and still closes', async () => {
    const { handover, told } = stage();
    await handover.serve('demo');
    await expect(handover.serve('broken')).rejects.toThrow('the address is in use');
    await handover.close();
    expect(told).toEqual(['start demo', 'serve demo', 'close demo', 'start broken']);
  });
});
