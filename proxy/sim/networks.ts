import type { Member } from './member.ts';
import { isTrue } from './permissions.ts';
import type { Projects } from './projects.ts';

export const networkTypes = ['bridge', 'ovn', 'macvlan', 'sriov', 'physical'] as const;

export type Network = {
  name: string;
  project: string;
  type: (typeof networkTypes)[number];
  managed: boolean;
};

export class Networks {
  readonly #projects: Projects;
  #all: Network[] = [
    { name: 'br0', project: 'default', type: 'bridge', managed: true },
    { name: 'eno1', project: 'default', type: 'physical', managed: false },
  ];

  /** The networks that failed to start, as `PROJECT/NETWORK/MEMBER_ID` keys. */
  readonly #unavailable = new Set<string>();

  constructor(projects: Projects) {
    this.#projects = projects;
  }

  all(): readonly Network[] {
    return this.#all;
  }

  setAvailable({ project, name }: Network, { id }: Member, available: boolean): void {
    if (available) this.#unavailable.delete(`${project}/${name}/${id}`);
    else this.#unavailable.add(`${project}/${name}/${id}`);
  }

  isAvailable({ project, name }: Network, { id }: Member): boolean {
    return !this.#unavailable.has(`${project}/${name}/${id}`);
  }

  /** A project without `features.networks` uses the networks of the default project. */
  list(project: string): Network[] {
    const hasOwn = isTrue(this.#projects.find(project)?.config['features.networks'] ?? null);
    return this.#all.filter((network) => network.project === (hasOwn ? project : 'default'));
  }

  find(project: string, name: string): Network | undefined {
    return this.list(project).find((network) => network.name === name);
  }

  put(network: Network): void {
    const others = this.#all.filter(
      ({ name, project }) => name !== network.name || project !== network.project,
    );
    this.#all = [...others, network];
  }
}
