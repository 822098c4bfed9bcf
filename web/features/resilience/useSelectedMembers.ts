import { useParam } from '#web/core/url/param.ts';
import { SELECTED_MEMBERS } from '#web/core/url/resilience.ts';

export type MemberSelection = {
  /** In the order of the available members. */
  selected: string[];
  /** Members in the URL that cannot be selected, for example because they have left the cluster. */
  ignored: string[];
  select(members: string[]): void;
  toggle(member: string): void;
};

export function useSelectedMembers(available: readonly string[]): MemberSelection {
  const [requested, select, update] = useParam(SELECTED_MEMBERS);
  return {
    selected: available.filter((name) => requested.includes(name)),
    ignored: requested.filter((name) => !available.includes(name)),
    select,
    toggle: (member) =>
      update((names) =>
        names.includes(member) ? names.filter((name) => name !== member) : [...names, member],
      ),
  };
}
