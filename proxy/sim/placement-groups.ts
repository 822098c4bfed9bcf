export type PlacementGroup = {
  name: string;
  project: string;
  config: { policy: 'spread' | 'compact'; rigor: 'strict' | 'permissive' };
  /** Instance paths to list in addition to the instances whose `placement.group` names this group. */
  used_by?: readonly string[];
};

export class PlacementGroups {
  readonly #all = new Map<string, PlacementGroup>();

  constructor(groups: readonly PlacementGroup[] = []) {
    for (const group of groups) this.put(group);
  }

  list(): PlacementGroup[] {
    return [...this.#all.values()];
  }

  find(project: string, name: string): PlacementGroup | undefined {
    return this.#all.get(`${project}/${name}`);
  }

  put(group: PlacementGroup): void {
    this.#all.set(`${group.project}/${group.name}`, group);
  }
}
