import type net from 'node:net';
import { Daemon } from './daemon.ts';
import type { GarbageKind } from './garbage.ts';
import type { Member } from './member.ts';

export type Node = {
  member: Member;
  daemon: Daemon;
  garbage: GarbageKind | null;
  /** Handles the node's connections, and so determines which certificate it presents. */
  accept: Accept;
};

type Accept = (socket: net.Socket) => void;

/** The daemons of all members, including removed ones. */
export class Fleet {
  readonly #host: string;
  readonly #defaultAccept: Accept;
  readonly #byPort = new Map<number, Node>();
  readonly #daemons: Daemon[] = [];

  constructor(host: string, accept: Accept) {
    this.#host = host;
    this.#defaultAccept = accept;
  }

  /** Starts a daemon that is not yet assigned to a member. Port 0 picks a free port. */
  async launch(port: number): Promise<Daemon> {
    const daemon = new Daemon({ host: this.#host, port, onConnection: (socket) => this.#accept(socket) });
    await daemon.listen();
    this.#daemons.push(daemon);
    return daemon;
  }

  assign(daemon: Daemon, member: Member): Node {
    const node: Node = { member, daemon, garbage: null, accept: this.#defaultAccept };
    this.#byPort.set(daemon.port, node);
    return node;
  }

  /** Returns undefined once the socket is closed. */
  nodeAt(socket: net.Socket): Node | undefined {
    return socket.localPort === undefined ? undefined : this.#byPort.get(socket.localPort);
  }

  nodeOf(member: Member): Node | undefined {
    return this.nodes().find((node) => node.member === member);
  }

  nodes(): Node[] {
    return [...this.#byPort.values()];
  }

  async close(): Promise<void> {
    await Promise.all(this.#daemons.map((daemon) => daemon.close()));
  }

  #accept(socket: net.Socket): void {
    const node = this.nodeAt(socket);
    if (node) node.accept(socket);
    else socket.destroy();
  }
}

export const urlOf = ({ host, port }: Daemon): string =>
  `https://${host.includes(':') ? `[${host}]` : host}:${port}`;

/**
 * An address that simulates a private cluster network, which clients cannot reach. No daemon listens on it.
 */
const clusterHost = '127.77.0.1';

/** `url` is the address for other members, and `clientUrl` the address for clients. */
export function urlsOf(
  daemon: Daemon,
  clusterNetwork: boolean,
  hostName?: string,
): Pick<Member, 'url' | 'clientUrl'> {
  const host = hostName ?? (clusterNetwork ? clusterHost : undefined);
  const url = host === undefined ? urlOf(daemon) : `https://${host}:${daemon.port}`;
  return { url, clientUrl: clusterNetwork ? urlOf(daemon) : url };
}
