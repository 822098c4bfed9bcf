/** Reads and edits the clusters in a configuration file, preserving all other content, including comments. */
import { type Document, isMap, isSeq, parseDocument, visit } from 'yaml';
import { idFromName } from '../../config/values.ts';
import { type Result, err, ok } from '../../util/result.ts';

/** A cluster to add to the configuration file. Its paths are written exactly as given. */
export type NewCluster = {
  name: string;
  endpoints: readonly string[];
  clientCert: string;
  clientKey: string;
  serverCert: string;
};

const FIRST_LINES = '# Rollcall configuration; see docs/configuration.md.\n';

/** Lists the clusters in the file, or returns an error message if the file cannot be edited. */
export function clustersIn(text: string | null): Result<Names[], string> {
  if (text === null || text.trim() === '') return ok([]);
  const document = parseDocument(text, { schema: 'failsafe', prettyErrors: false });
  if (document.errors.length > 0) return err('is not valid YAML');
  if (hasUndefinedAlias(document)) return err('has a value that starts with * and must be quoted');
  if (document.contents !== null && !isMap(document.contents)) return err('is not a YAML map');
  const clusters = document.get('clusters');
  if (clusters === undefined) return ok([]);
  if (!isSeq(clusters)) return err('has a clusters value that is not a list');
  return ok(
    clusters.items.map((item) => {
      const name = String(isMap(item) ? item.get('name') : '');
      return { name, id: isMap(item) && item.has('id') ? String(item.get('id')) : idFromName(name) };
    }),
  );
}

function hasUndefinedAlias(document: Document): boolean {
  let isFound = false;
  visit(document, {
    Alias(_key, alias) {
      isFound ||= alias.resolve(document) === undefined;
    },
  });
  return isFound;
}

/** A cluster entry in the file. Missing fields are null. */
export type ClusterEntry = {
  id: string;
  endpoints: string[];
  clientCert: string | null;
  clientKey: string | null;
  serverCert: string | null;
  serverFingerprint: string | null;
  hasActions: boolean;
  metrics: { clientCert: string; clientKey: string } | null;
};

type Names = { name: string; id: string };

const indexOf = (known: readonly Names[], nameOrId: string): number =>
  known.findIndex(({ name, id }) => name === nameOrId || id === nameOrId);

/** Finds a cluster by name or ID. Returns an error message if the file is invalid or has no such cluster. */
export function clusterIn(text: string, name: string): Result<ClusterEntry, string> {
  const known = clustersIn(text);
  if (!known.ok) return known;
  const index = indexOf(known.value, name);
  const cluster = known.value[index];
  if (cluster === undefined) {
    const others = known.value.map((each) => each.name).join(', ');
    return err(`has no cluster "${name}"${others === '' ? '' : `, only ${others}`}`);
  }
  const document = parseDocument(text, { schema: 'failsafe' });
  const of = (field: string): unknown => document.getIn(['clusters', index, field]);
  const written = (field: string): string | null => {
    const value = of(field);
    return typeof value === 'string' && value !== '' ? value : null;
  };
  const endpoints = of('endpoints');
  const metrics = of('metrics');
  return ok({
    id: cluster.id,
    endpoints: isSeq(endpoints) ? endpoints.items.map(String) : [],
    clientCert: written('clientCert'),
    clientKey: written('clientKey'),
    serverCert: written('serverCert'),
    serverFingerprint: written('serverFingerprint'),
    hasActions: of('actions') !== undefined,
    metrics: isMap(metrics)
      ? { clientCert: String(metrics.get('clientCert')), clientKey: String(metrics.get('clientKey')) }
      : null,
  });
}

/** Sets the cluster's fingerprint. `clusterIn` must have found the cluster in `text`. */
export function withPin(text: string, name: string, fingerprint: string): string {
  const known = clustersIn(text);
  const index = known.ok ? indexOf(known.value, name) : -1;
  const document = parseDocument(text, { schema: 'failsafe' });
  document.setIn(['clusters', index, 'serverFingerprint'], fingerprint);
  return written(document, text);
}

/** Sets the cluster's actions or metrics certificate. `clusterIn` must have found the cluster in `text`. */
export function withPair(
  text: string,
  name: string,
  section: 'actions' | 'metrics',
  pair: { clientCert: string; clientKey: string },
): string {
  const known = clustersIn(text);
  const index = known.ok ? indexOf(known.value, name) : -1;
  const document = parseDocument(text, { schema: 'failsafe' });
  document.setIn(['clusters', index, section], document.createNode(pair));
  return written(document, text);
}

/** Appends a cluster. `text` is null for a new file, and must otherwise have passed `clustersIn`. */
export function withCluster(text: string | null, cluster: NewCluster): string {
  const isNew = text === null || text.trim() === '';
  const document: Document = parseDocument(isNew ? '{}' : text, { schema: 'failsafe' });
  if (isNew && isMap(document.contents)) document.contents.flow = false;
  if (document.contents === null) document.contents = document.createNode({});
  const entry = document.createNode({ ...cluster, endpoints: [...cluster.endpoints] });
  if (isSeq(document.get('clusters'))) document.addIn(['clusters'], entry);
  else document.set('clusters', document.createNode([entry]));
  return `${isNew ? FIRST_LINES : ''}${written(document, text ?? '')}`;
}

/** Serializes the document in the file's existing bracket style: `[ a, b ]` or `[a, b]`. */
const written = (document: Document, before: string): string =>
  document.toString({ lineWidth: 0, flowCollectionPadding: /[[{] /.test(before) });
