/** A connection pool. The pool of `pg` is bound to one host and one TLS setting, so it cannot fail over. */

import { noConnection } from './errors.ts';

type Pooled = { isUsable(): boolean; close(): Promise<void> };

type PoolOptions<T> = {
  max: number;
  /** How long to wait while all connections are in use. */
  waitTimeoutMs: number;
  /** Null keeps idle connections open. */
  idleTimeoutMs: number | null;
  open(): Promise<T>;
};

type Pool<T> = {
  acquire(): Promise<T>;
  release(connection: T): void;
  /** Waits for the connections in use, then closes all. */
  close(): Promise<void>;
};

export function createPool<T extends Pooled>({
  max,
  waitTimeoutMs,
  idleTimeoutMs,
  open,
}: PoolOptions<T>): Pool<T> {
  const idle = new Map<T, NodeJS.Timeout | undefined>();
  const waiting = new Set<() => void>();
  let inUse = 0;
  let onDrained: (() => void) | null = null;

  const takeSlot = async (): Promise<void> => {
    if (inUse < max) {
      inUse += 1;
      return;
    }
    await new Promise<void>((resolve, reject) => {
      const timer = setTimeout(() => {
        waiting.delete(grant);
        reject(noConnection('the server is not responding'));
      }, waitTimeoutMs);
      const grant = (): void => {
        waiting.delete(grant);
        clearTimeout(timer);
        resolve();
      };
      waiting.add(grant);
    });
  };
  const freeSlot = (): void => {
    const [grant] = waiting;
    if (grant !== undefined) return grant();
    inUse -= 1;
    if (inUse === 0) onDrained?.();
  };
  const removeIdle = (connection: T): T => {
    clearTimeout(idle.get(connection));
    idle.delete(connection);
    return connection;
  };

  return {
    async acquire() {
      if (onDrained !== null) throw noConnection('the connection was closed');
      await takeSlot();
      // Most recently used first, so that surplus connections reach the idle timeout.
      for (const connection of [...idle.keys()].toReversed()) {
        if (removeIdle(connection).isUsable()) return connection;
        void connection.close();
      }
      try {
        return await open();
      } catch (error) {
        freeSlot();
        throw error;
      }
    },
    release(connection) {
      const expire = (): void => void removeIdle(connection).close();
      if (!connection.isUsable()) void connection.close();
      else idle.set(connection, idleTimeoutMs === null ? undefined : setTimeout(expire, idleTimeoutMs));
      freeSlot();
    },
    async close() {
      await new Promise<void>((resolve) => {
        onDrained = resolve;
        if (inUse === 0) resolve();
      });
      await Promise.all([...idle.keys()].map((connection) => removeIdle(connection).close()));
    },
  };
}
