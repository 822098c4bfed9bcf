/** Names what an operation does like the event that it sends. Operations have no type, only a description. */

const VERBS: Readonly<Record<string, string>> = {
  Creating: 'created',
  Copying: 'created',
  Updating: 'updated',
  Renaming: 'renamed',
  Deleting: 'deleted',
  Removing: 'deleted',
  Starting: 'started',
  Stopping: 'stopped',
  Restarting: 'restarted',
  Freezing: 'paused',
  Unfreezing: 'resumed',
  Rebuilding: 'rebuilt',
  Migrating: 'migrated',
  Moving: 'migrated',
  'Live-migrating': 'migrated',
  Refreshing: 'refreshed',
};

/** Other objects have the same name in descriptions and events. */
const OBJECTS: Readonly<Record<string, string>> = {
  container: 'instance',
  snapshot: 'instance snapshot',
  'custom volume backup': 'storage volume backup',
};

/** The server's housekeeping has such verbs too, as in "Updating images". */
const OBJECT = /^(?:instance|image|profile|project|storage|network)(?: (?!types$)[\w ]+)?$/;

const IRREGULAR: ReadonlyMap<string, string> = new Map([
  ['Backing up instance', 'instance-backup-created'],
  ['Restoring backup', 'instance-created'],
  ['Snapshotting instance', 'instance-snapshot-created'],
  ['Snapshotting instance for replication', 'instance-snapshot-created'],
  ['Restoring snapshot', 'instance-restored'],
  ['Restoring instance snapshot', 'instance-restored'],
  ['Executing command', 'instance-exec'],
  ['Showing console', 'instance-console'],
  ['Downloading image', 'image-created'],
  ['Uploading image', 'image-created'],
  ['Restoring custom volume backup', 'storage-volume-created'],
  ['Joining cluster', 'cluster-member-added'],
  ['Creating bootstrap node', 'cluster-enabled'],
  ['Evacuating cluster member', 'cluster-member-evacuated'],
  ['Restoring cluster member', 'cluster-member-restored'],
  ['Running replicator', 'replicator-run'],
]);

/** Returns null for an operation that is not known to correspond to an event. */
export function actionOfOperation(description: string): string | null {
  const [first = '', ...rest] = description.split(' ');
  const words = rest.join(' ');
  const object = Object.hasOwn(OBJECTS, words) ? (OBJECTS[words] ?? '') : words;
  const isRegular = Object.hasOwn(VERBS, first) && OBJECT.test(object);
  return (
    IRREGULAR.get(description) ??
    (isRegular ? `${object.toLowerCase().replaceAll(' ', '-')}-${VERBS[first]}` : null)
  );
}
