/** Decides how to remove a cluster from the configuration, including the references that would become invalid. */

import { hasOtherLogin } from '#core/config/edit-accounts.ts';
import { type ConfigEdit, contentOf, editConfigText, valueAt } from '#core/config/edit-file.ts';
import { INVOCATION } from '#core/util/invocation.ts';
import { type Result, err, ok } from '#core/util/result.ts';
import { clusterIn } from '../edit-config.ts';

/** `text` is the edited file, and `labels` describe what the edits remove. */
export type ConfigPlan = { edits: ConfigEdit[]; labels: string[]; text: string; isLastCluster: boolean };

const LIMITED_LISTS = [
  { kind: 'account', path: ['access', 'accounts'] },
  { kind: 'alert channel', path: ['alerts', 'channels'] },
] as const;

const listAt = (data: unknown, ...path: string[]): unknown[] => [valueAt(data, path) ?? []].flat();

/** An error message follows the file name. */
export function planConfig(text: string, name: string): Result<ConfigPlan, string> {
  const cluster = clusterIn(text, name);
  if (!cluster.ok) return cluster;
  const { id, index } = cluster.value;
  const content = contentOf(text);
  const isLastCluster = listAt(content, 'clusters').length === 1;
  const edits: ConfigEdit[] = [{ remove: isLastCluster ? ['clusters'] : ['clusters', index] }];
  const labels = [`cluster ${id}`];
  for (const { kind, path } of LIMITED_LISTS) {
    const entries = listAt(content, ...path);
    let count = entries.length;
    // Go backward, so that a removal does not shift the positions that are still to be edited.
    for (const [position, entry] of [...entries.entries()].toReversed()) {
      const allowed = listAt(entry, 'clusters');
      const others = allowed.filter((each) => each !== id);
      if (others.length === allowed.length) continue;
      const label = `${kind} ${String(valueAt(entry, ['name']) ?? valueAt(entry, ['type']))}`;
      if (others.length > 0) {
        edits.push({ set: [...path, position, 'clusters'], value: others });
        labels.push(`${id} from the clusters of the ${label}`);
        continue;
      }
      // Without its list, the entry would apply to all clusters.
      count -= 1;
      if (count === 0 && kind === 'account' && !hasOtherLogin(text))
        return err(
          `limits every account to ${id}, so nobody could log in afterward; add an account with ${INVOCATION.command} user add NAME`,
        );
      edits.push({ remove: count === 0 ? path : [...path, position] });
      labels.push(`${label}, which is limited to ${id}`);
    }
  }
  const channelsRemoved = edits.some((edit) => 'remove' in edit && edit.remove.at(-1) === 'channels');
  if (channelsRemoved && Object.keys(valueAt(content, ['alerts']) ?? {}).length === 1)
    edits.push({ remove: ['alerts'] });
  const edited = editConfigText(text, edits);
  return edited.ok ? ok({ edits, labels, text: edited.value, isLastCluster }) : edited;
}
