/** The network between Rollcall and the simulated members. */

import type { Sim } from '#sim/sim.ts';
import type { Setup } from '../scenario.ts';

/** This is below the ports that the virtual network assigns. */
const GATEWAY_PORT = 18_443;

export type Routes = {
  /** The endpoints to configure. */
  endpoints: readonly string[];
  /** Returns the port that receives a connection, or null if nothing responds to it. */
  route: (port: number) => number | null;
};

export function createRoutes({ endpoints, control }: Sim, gateway: Setup['gateway']): Routes {
  const ports = endpoints.map((url) => Number(new URL(url).port));
  const memberAt = (port: number) => control.state().world.find(`node-${ports.indexOf(port) + 1}`);
  /** A frozen daemon accepts connections and an unreachable host does not. */
  const direct = (port: number): number | null => {
    const member = memberAt(port);
    return member !== undefined && (member.isHostOff || member.isPathBlocked) ? null : port;
  };
  if (gateway === undefined) return { endpoints, route: direct };

  let turn = 0;
  const backend = (): number | undefined => {
    if (gateway === 'port') return ports[0];
    const healthy = ports.filter((port) => direct(port) !== null && memberAt(port)?.power === 'up');
    return healthy[turn++ % healthy.length];
  };
  return {
    endpoints: [`https://127.0.0.1:${GATEWAY_PORT}`],
    route(port) {
      if (port !== GATEWAY_PORT) return ports.includes(port) ? null : port;
      const chosen = backend();
      return chosen === undefined ? null : direct(chosen);
    },
  };
}
