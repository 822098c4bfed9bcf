import { mkdir, rm, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';
import { startActivity } from './activity.ts';
import { readArguments, usage } from './arguments.ts';
import type { Arguments } from './arguments.ts';
import { serveControl } from './control-http.ts';
import { startScenario } from './scenario.ts';
import { startSim } from './sim.ts';
import type { Sim } from './sim.ts';

async function writeCertificates(sim: Sim, directory: string): Promise<void> {
  await mkdir(directory, { recursive: true });
  const write = async (name: string, content: string, mode: number): Promise<void> => {
    const file = path.join(directory, name);
    // Remove the file first, because overwriting it would keep its old permissions.
    await rm(file, { force: true });
    await writeFile(file, content, { mode });
  };
  await write('client.crt', sim.admin.certPem, 0o644);
  await write('client.key', sim.admin.keyPem, 0o600);
  await write('restricted.crt', sim.restricted.certPem, 0o644);
  await write('restricted.key', sim.restricted.keyPem, 0o600);
  await write('viewer.crt', sim.viewer.certPem, 0o644);
  await write('viewer.key', sim.viewer.keyPem, 0o600);
  await write('projects.crt', sim.restrictedWithProjects.certPem, 0o644);
  await write('projects.key', sim.restrictedWithProjects.keyPem, 0o600);
  await write('metrics.crt', sim.metrics.certPem, 0o644);
  await write('metrics.key', sim.metrics.keyPem, 0o600);
  await write('cluster.crt', sim.serverCertPem, 0o644);
}

async function run(options: Arguments): Promise<void> {
  const { members, speed, seed, instances } = options;
  const basePort = options['base-port'];
  const sim = await startSim({
    ...(options.standalone ? { standalone: true } : { members }),
    version: options.server,
    speed,
    seed,
    realKeys: true,
    failureDomains: options['failure-domains'],
    clusterNetwork: options['cluster-network'],
    ...(basePort === undefined ? {} : { basePort }),
    ...(instances === undefined ? {} : { instances }),
  });
  const control = await serveControl(sim.control, options['control-port']);
  const directory = path.resolve(options['cert-dir']);
  await writeCertificates(sim, directory);
  const storyOptions = { speed, seed };
  const stories = options.story
    ? [startScenario(sim.control, storyOptions), startActivity(sim.control, storyOptions)]
    : [];

  const shown = sim.endpoints.slice(0, 3).join(',');
  const file = (name: string) => path.join(directory, name);
  console.log(sim.endpoints.join('\n'));
  console.log(`control ${control.url}/control`);
  console.log(
    `LXD_ENDPOINTS=${shown} LXD_CLIENT_CERT=${file('restricted.crt')} LXD_CLIENT_KEY=${file('restricted.key')} ` +
      `LXD_SERVER_CERT=${file('cluster.crt')} npm start`,
  );

  const end = async (): Promise<void> => {
    for (const story of stories) story.stop();
    await control.close();
    await sim.close();
  };
  process.once('SIGINT', () => void end());
  process.once('SIGTERM', () => void end());
}

try {
  const options = readArguments(process.argv.slice(2));
  if (options === 'help') console.log(usage);
  else await run(options);
} catch (error) {
  const problem =
    error instanceof z.ZodError ? z.prettifyError(error) : error instanceof Error ? error.message : error;
  console.error(problem);
  process.exitCode = 2;
}
