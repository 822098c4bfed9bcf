/** Serializes cluster and process metrics in the Prometheus or OpenMetrics format. */

import type * as Prometheus from 'prom-client';
import type { Cluster } from '#core/cluster/cluster.ts';
import { assess } from '#core/domain/verdict/assess.ts';
import type { FeatureGauge } from '#core/http/feature.ts';
import { METRIC_FAMILIES, type MetricsContext } from './families.ts';

type Format = Prometheus.PrometheusContentType | Prometheus.OpenMetricsContentType;
type Registry = Prometheus.Registry<Format>;

/** prom-client is loaded on the first scrape, because most installations do not use Prometheus. */
type Library = typeof Prometheus;

export type MetricsOutput = { type: Format; text: string };

type MetricsOptions = {
  gauges?: (FeatureGauge & { samples: ReturnType<FeatureGauge['collect']> })[];
  version: string;
  nowMs: number;
  isOpenMetrics: boolean;
};

export async function writeMetrics(
  clusters: readonly Cluster[],
  { gauges = [], version, nowMs, isOpenMetrics }: MetricsOptions,
): Promise<MetricsOutput> {
  const library = await import('prom-client');
  const { Registry } = library;
  const type: Format = isOpenMetrics ? Registry.OPENMETRICS_CONTENT_TYPE : Registry.PROMETHEUS_CONTENT_TYPE;
  const registry = new Registry<Format>();
  registry.setContentType(type);
  addClusterMetrics(library, registry, clusters, nowMs);
  for (const { name, help, labels: labelNames, samples } of gauges) {
    const gauge = new library.Gauge({ name, help, labelNames, registers: [registry] });
    for (const { labels, value } of samples) gauge.set(labels, value);
  }
  addProcessMetrics(library, registry, version);
  return { type, text: await registry.metrics() };
}

function addClusterMetrics(
  { Counter, Gauge }: Library,
  registry: Registry,
  clusters: readonly Cluster[],
  nowMs: number,
): void {
  const contexts = clusters.map(({ key, view }): [string, MetricsContext] => {
    const { snapshot } = view();
    return [key, { snapshot, verdict: assess(snapshot, nowMs), nowMs }];
  });
  const requests = new Counter({
    name: 'rollcall_cluster_requests_total',
    help: 'Number of requests from Rollcall to the cluster, by result.',
    labelNames: ['cluster', 'result'],
    registers: [registry],
  });
  for (const cluster of clusters)
    for (const [result, count] of cluster.requests()) requests.inc({ cluster: cluster.key, result }, count);
  for (const { name, help, labels, of } of METRIC_FAMILIES) {
    const gauge = new Gauge({ name, help, labelNames: ['cluster', ...labels], registers: [registry] });
    for (const [cluster, context] of contexts)
      for (const { labels: own = {}, value } of of(context)) gauge.set({ cluster, ...own }, value);
  }
}

/** Uses the standard Prometheus names for process metrics. */
function addProcessMetrics({ Counter, Gauge }: Library, registry: Registry, version: string): void {
  const registers = [registry];
  const { user, system } = process.cpuUsage();
  new Counter({
    name: 'process_cpu_seconds_total',
    help: 'Total user and system CPU time in seconds.',
    registers,
  }).inc((user + system) / 1_000_000);
  new Gauge({ name: 'process_resident_memory_bytes', help: 'Resident memory size in bytes.', registers }).set(
    process.memoryUsage.rss(),
  );
  new Gauge({
    name: 'process_start_time_seconds',
    help: 'Process start time as a Unix timestamp.',
    registers,
  }).set(Date.now() / 1000 - process.uptime());
  new Gauge({
    name: 'rollcall_build_info',
    help: 'Rollcall version, in the version label. Always 1.',
    labelNames: ['version'],
    registers,
  }).set({ version }, 1);
}
