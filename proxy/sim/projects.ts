import { mergeConfig } from './config.ts';
import type { EventBus } from './lifecycle.ts';
import type { Product } from './versions.ts';

export type Project = { name: string; description: string; config: Record<string, string> };

const features = {
  lxd: ['images', 'networks', 'profiles', 'storage.volumes'],
  incus: ['images', 'networks', 'networks.zones', 'profiles', 'storage.buckets', 'storage.volumes'],
} as const;

/** The `default` project has all features enabled. The others share its images and networks. */
export class Projects {
  readonly #events: EventBus;
  readonly #product: Product;
  readonly #all = new Map<string, Project>();

  constructor(events: EventBus, product: Product) {
    this.#events = events;
    this.#product = product;
    this.#add('default', `Default ${product === 'incus' ? 'Incus' : 'LXD'} project`, () => true);
    this.#add('web', 'Customer-facing services');
    this.#add('batch', '');
  }

  list(): Project[] {
    return [...this.#all.values()].toSorted((one, other) => (one.name < other.name ? -1 : 1));
  }

  find(name: string): Project | undefined {
    return this.#all.get(name);
  }

  /** Creates the project if it is missing. `location` is the member named in the event. */
  ensure(name: string, location: string): void {
    if (this.#all.has(name)) return;
    this.#add(name, '');
    this.#events.lifecycle('project-created', `/1.0/projects/${encodeURIComponent(name)}`, location, {
      project: name,
      name,
    });
  }

  remove(name: string, location: string): void {
    if (!this.#all.delete(name)) return;
    this.#events.lifecycle('project-deleted', `/1.0/projects/${encodeURIComponent(name)}`, location, {
      project: name,
      name,
    });
  }

  /** Projects are numbered in the order of their creation. */
  idOf(name: string): number {
    return [...this.#all.keys()].indexOf(name) + 1;
  }

  /** Creates the project if it is missing. An empty value removes a key. */
  configure(name: string, changes: Record<string, string>, location: string): void {
    this.ensure(name, location);
    const project = this.#all.get(name);
    if (project) project.config = mergeConfig(project.config, changes);
  }

  #add(
    name: string,
    description: string,
    has = (feature: string) => /^(profiles|storage)/.test(feature),
  ): void {
    const config = features[this.#product].map((feature) => [`features.${feature}`, String(has(feature))]);
    this.#all.set(name, { name, description, config: Object.fromEntries(config) });
  }
}
