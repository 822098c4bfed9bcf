import type { X509Certificate } from 'node:crypto';
import { Duplex } from 'node:stream';
import type { Scheduler } from './scheduler.ts';

export const LATENCY_MS = 1;

/** One end of an in-memory connection, with the parts of `TLSSocket` that Rollcall and the simulator use. */
export class MemorySocket extends Duplex {
  readonly remoteAddress = '127.0.0.1';
  readonly localPort: number;
  readonly #scheduler: Scheduler;
  peer: MemorySocket | undefined;
  certificate: X509Certificate | undefined;
  connecting = false;
  bytesRead = 0;

  constructor(scheduler: Scheduler, localPort: number) {
    super({ allowHalfOpen: false });
    this.#scheduler = scheduler;
    this.localPort = localPort;
  }

  get remotePort(): number | undefined {
    return this.peer?.localPort;
  }

  getPeerX509Certificate(): X509Certificate | undefined {
    return this.peer?.certificate;
  }

  getPeerCertificate(): object {
    const certificate = this.getPeerX509Certificate();
    return { raw: certificate?.raw, valid_to: certificate?.validTo };
  }

  override _read(): void {}

  override _writev(chunks: { chunk: Buffer }[], done: () => void): void {
    this.#send(Buffer.concat(chunks.map(({ chunk }) => chunk)));
    done();
  }

  override _final(done: () => void): void {
    this.#send(null);
    done();
  }

  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    this.#send(null);
    done(error);
  }

  setNoDelay = (): this => this;
  setKeepAlive = (): this => this;
  setTimeout = (): this => this;
  ref = (): this => this;
  unref = (): this => this;

  /** Null ends the stream. */
  #send(bytes: Buffer | null): void {
    const { peer } = this;
    if (peer !== undefined) this.#scheduler.add(LATENCY_MS, () => peer.#receive(bytes));
  }

  #receive(bytes: Buffer | null): void {
    if (this.destroyed) return;
    this.bytesRead += bytes?.length ?? 0;
    this.emit('received', bytes);
    if (bytes === null) this.emit('hangup');
    this.push(bytes);
  }
}
