/** Reads and writes clusters in a settings file, and leaves everything else in it, comments too, as its owner wrote it. */
import { type Document, isMap, isSeq, parseDocument } from 'yaml';
import { idFromName } from '../../config/values.ts';
import { type Result, err, ok } from '../../result.ts';

/** A cluster as it will stand in the file; paths as they are to be written. */
export type NewCluster = {
  name: string;
  endpoints: readonly string[];
  clientCert: string;
  clientKey: string;
  serverCert: string;
};

const FIRST_LINES = '# The settings of Rollcall; see docs/configuration.md.\n';

/** The clusters that a file has already; an error in words: it can't be added to. */
export function clustersIn(text: string | null): Result<Names[], string> {
  if (text === null || text.trim() === '') return ok([]);
  const document = parseDocument(text, { schema: 'failsafe', prettyErrors: false });
  if (document.errors.length > 0) return err('is not valid YAML');
  if (document.contents !== null && !isMap(document.contents)) return err('is no map of settings');
  const clusters = document.get('clusters');
  if (clusters === undefined) return ok([]);
  if (!isSeq(clusters)) return err('has something other than a list as clusters');
  return ok(
    clusters.items.map((item) => {
      const name = String(isMap(item) ? item.get('name') : '');
      return { name, id: isMap(item) && item.has('id') ? String(item.get('id')) : idFromName(name) };
    }),
  );
}

/** A cluster as it stands in the file. Nulls: not there. */
export type WrittenCluster = {
  id: string;
  endpoints: string[];
  clientCert: string | null;
  clientKey: string | null;
  serverCert: string | null;
  serverFingerprint: string | null;
  /** It has an identity for actions. */
  hasActions: boolean;
};

type Names = { name: string; id: string };

/** Commands name a cluster by either. */
const indexOf = (known: readonly Names[], nameOrId: string): number =>
  known.findIndex(({ name, id }) => name === nameOrId || id === nameOrId);

/** The cluster of this name or id; an error in words: the file can't be read, or has none. */
export function clusterIn(text: string, name: string): Result<WrittenCluster, string> {
  const known = clustersIn(text);
  if (!known.ok) return known;
  const index = indexOf(known.value, name);
  const cluster = known.value[index];
  if (cluster === undefined) {
    const others = known.value.map((each) => each.name).join(', ');
    return err(`has no cluster "${name}"${others === '' ? '' : `, but ${others}`}`);
  }
  const document = parseDocument(text, { schema: 'failsafe' });
  const of = (field: string): unknown => document.getIn(['clusters', index, field]);
  const written = (field: string): string | null => {
    const value = of(field);
    return typeof value === 'string' && value !== '' ? value : null;
  };
  const endpoints = of('endpoints');
  return ok({
    id: cluster.id,
    endpoints: isSeq(endpoints) ? endpoints.items.map(String) : [],
    clientCert: written('clientCert'),
    clientKey: written('clientKey'),
    serverCert: written('serverCert'),
    serverFingerprint: written('serverFingerprint'),
    hasActions: of('actions') !== undefined,
  });
}

/** The fingerprint of this cluster's certificate, changed. Only for a text in which `clusterIn` found it. */
export function withPin(text: string, name: string, fingerprint: string): string {
  const known = clustersIn(text);
  const index = known.ok ? indexOf(known.value, name) : -1;
  const document = parseDocument(text, { schema: 'failsafe' });
  document.setIn(['clusters', index, 'serverFingerprint'], fingerprint);
  return written(document, text);
}

/** The identity for actions of this cluster, named. Only for a text in which `clusterIn` found it. */
export function withActions(
  text: string,
  name: string,
  pair: { clientCert: string; clientKey: string },
): string {
  const known = clustersIn(text);
  const index = known.ok ? indexOf(known.value, name) : -1;
  const document = parseDocument(text, { schema: 'failsafe' });
  document.setIn(['clusters', index, 'actions'], document.createNode(pair));
  return written(document, text);
}

/** `text` null: there is no file yet. Only for a text that `clustersIn` could read. */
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

/** With brackets as its owner has them: `[ a, b ]` or `[a, b]`. */
const written = (document: Document, before: string): string =>
  document.toString({ lineWidth: 0, flowCollectionPadding: /[[{] /.test(before) });
