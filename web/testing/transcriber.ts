/** Opens pages against the real proxy, checks them, follows their links and writes down what they show. */

import { vi } from 'vitest';
import type { ClustersResponse } from '~wire/api.ts';
import type { IncidentsResponse } from '~wire/incident.ts';
import type { MaintenanceRuns } from '~wire/maintenance-run.ts';
import type { Section } from './abridge.ts';
import { type Destination, destinationOf, linkFaults, subjectPathOf } from './link-rules.ts';
import { type OpenApp, openApp } from './open-app.tsx';
import { ZONE, clockFaults, errorFaults, valueFaults } from './page-rules.ts';
import { linesOf } from './page-text.ts';
import { type Scene, type SceneName, type SmallSceneName, playScene } from './scene.ts';
import type { Step } from './user-steps.ts';

/** Every route is opened at each of these. */
export const MOMENTS = ['healthy', 'failed host', 'no quorum', 'resolved', 'past', 'site'] as const;
export type Moment = (typeof MOMENTS)[number] | SmallSceneName;

export type View = {
  moment: Moment;
  /** The placeholders are the keys of `subjectsOf`, each after a colon. */
  url: string;
  /** What each group changes is written down, instead of the page itself. */
  steps?: readonly (readonly Step[])[];
  /** Writes down the header and the menu instead of the page. */
  isFrame?: boolean;
  /** Checks the page without writing it down, because it differs little from another view. */
  isUnwritten?: boolean;
  isLoggedOut?: boolean;
  /** Set for a URL with a deliberate mistake. */
  isError?: boolean;
};

export type Reading = { sections: Section[]; faults: string[] };

export type Transcriber = {
  read(view: View): Promise<Reading>;
  close(): Promise<void>;
};

const SCREEN = { widthPx: 1400, heightPx: 400 };
/** In the scene `resolved`, the failed host is offline by then. */
const PAST_MS = 45_000;

/** React's warning about the URL of a style sheet, which Vitest replaces with an empty string. */
const EMPTY_STYLE_SHEET = /empty string.*href|href.*empty string/;

const sceneOf = (moment: Moment): SceneName => (moment === 'past' ? 'resolved' : moment);

const LAB = { cluster: 'lab', member: 'node-3', instance: 'shop/db' };
const NAS = { cluster: 'nas', member: 'nas', instance: 'default/samba' };
const SUBJECTS: Partial<Record<Moment, typeof LAB>> = {
  site: { cluster: 'production', member: 'fra1-prod-r3-compute-01', instance: 'shop/shop-301' },
  'small site': { cluster: 'homelab', member: 'r730', instance: 'default/postgres' },
  standalone: NAS,
  'dead standalone': NAS,
};

/** The values of the placeholders: the subjects that the scene is about. */
async function subjectsOf(scene: Scene, moment: Moment): Promise<Record<string, string>> {
  const get = async <T>(path: string): Promise<T> => (await scene.fetch(path)).json();
  const { nowMs } = await get<ClustersResponse>('/api/clusters');
  const [incident] = (await get<IncidentsResponse>('/api/incidents')).items;
  const subjects = SUBJECTS[moment] ?? LAB;
  const maintained = moment === 'site' ? 'staging' : subjects.cluster;
  const [run] = (await get<MaintenanceRuns>(`/api/clusters/${maintained}/maintenance`)).runs;
  const startMs = incident?.startedAtMs ?? nowMs;
  const iso = (atMs: number): string => new Date(atMs - (atMs % 1000)).toISOString().replace('.000', '');
  return {
    ...subjects,
    maintained,
    incident: incident?.id ?? '',
    run: run?.id ?? '',
    before: iso(startMs - 5000),
    during: iso(startMs + PAST_MS),
    now: iso(nowMs),
    nowms: String(nowMs),
  };
}

/** Removes what differs between runs or releases. */
const stable = (line: string): string =>
  line
    .replaceAll(/(?<![\w-])(?:[0-9a-f]{64}|[0-9a-f]{12})\b/g, 'FINGERPRINT')
    .replace(/^Version \| \d[\w.-]+$/, 'Version | VERSION')
    .replace(/^Size \| [\d.]+ \w+ of/, 'Size | SIZE of');

function linesOfPage(isFrame: boolean): string[] {
  const dialog = [...document.querySelectorAll('[role=dialog]')].at(-1);
  if (dialog !== undefined) return linesOf(dialog);
  const body = document.body;
  const frame = new Set(body.querySelectorAll('[data-past] > :not(main), #controls > div > :not(main)'));
  const hasFrame = document.getElementById('controls') !== null;
  const isOmitted = (element: Element): boolean =>
    hasFrame &&
    (isFrame ? element.matches('main') : frame.has(element) && element.querySelector('main') === null);
  return [...(isFrame ? [] : [`Title: ${document.title}`]), ...linesOf(body, isOmitted)];
}

export function createTranscriber(): Transcriber {
  const scenes = new Map<SceneName, Scene>();
  const statuses = new Map<string, Promise<number>>();
  const followed = new Set<string>();

  const sceneAt = (moment: Moment): Scene => {
    const name = sceneOf(moment);
    const scene = scenes.get(name) ?? playScene(name);
    scenes.set(name, scene);
    return scene;
  };

  const statusOf = (moment: Moment, path: string): Promise<number> => {
    const key = `${sceneOf(moment)} ${path}`;
    const status =
      statuses.get(key) ??
      sceneAt(moment)
        .fetch(path)
        .then((response) => response.status);
    statuses.set(key, status);
    return status;
  };

  async function checkLinks(
    moment: Moment,
    app: OpenApp,
    isError: boolean,
  ): Promise<{ pages: Destination[]; faults: string[] }> {
    const hrefs = [...document.querySelectorAll('a')].map((link) => link.getAttribute('href') ?? '');
    const [pages, faults] = [new Array<Destination>(), new Array<string>()];
    for (const href of new Set(hrefs.filter((each) => !/^(https?|data|blob):/.test(each)))) {
      const page = /^\/(api|lxd)\//.test(href) ? null : destinationOf(href, app.routes);
      // The links of an error page to itself repeat the mistake in its URL.
      if (isError && page?.url.pathname === location.pathname) continue;
      const subject = page === null ? href : subjectPathOf(page);
      const status = subject === null ? 200 : await statusOf(moment, subject);
      // A forwarded request fails while its member is down.
      const isFound = status === 200 || (href.startsWith('/lxd/') && status === 503);
      const own = [...(page ? linkFaults(page) : []), ...(isFound ? [] : [`leads to status ${status}`])];
      faults.push(...own.map((fault) => `the link ${href} ${fault}`));
      if (page !== null) pages.push(page);
    }
    return { pages, faults };
  }

  /** Links of one kind differ only in their values. Following one of each keeps the test quick. */
  const isFirstOfItsKind = ({ url, route }: Destination): boolean => {
    const kind = `${route} ${[...url.searchParams.keys()].toSorted().join()}`;
    return !followed.has(kind) && Boolean(followed.add(kind));
  };

  async function read({ moment, url: template, steps = [], ...view }: View): Promise<Reading> {
    const scene = sceneAt(moment);
    const subjects = await subjectsOf(scene, moment);
    const url = new URL(
      template.replaceAll(/:([a-z]+)/g, (text, name) => subjects[name] ?? text),
      location.href,
    );
    if (moment === 'past') url.searchParams.set('at', subjects['during'] ?? '');
    const path = url.pathname + url.search + url.hash;

    const reading: Reading = { sections: [], faults: [] };
    const pending: string[] = [];
    let isConnected = true;
    const logged = vi.spyOn(console, 'error').mockImplementation((...args) => {
      if (!EMPTY_STYLE_SHEET.test(args.join(' '))) pending.push(`logged ${args.join(' ')}`);
    });
    const app = await openApp({
      url: path,
      zone: ZONE,
      screen: SCREEN,
      nowMs: Number(subjects['nowms']),
      async fetch(request, init) {
        if (request.startsWith('data:')) return new Response();
        if (!isConnected) throw new TypeError('Failed to fetch');
        const response = await scene.fetch(
          request,
          view.isLoggedOut ? { ...init, headers: { cookie: '' } } : init,
        );
        if (!response.ok && !view.isError) pending.push(`${request} failed with status ${response.status}`);
        return response;
      },
    });
    const links: Destination[] = [];
    const check = async (place: string): Promise<void> => {
      const { pages, faults } = await checkLinks(moment, app, view.isError ?? false);
      const errors = view.isError || !isConnected ? [] : errorFaults();
      const all = [...pending.splice(0), ...errors, ...valueFaults(), ...clockFaults(), ...faults];
      reading.faults.push(...[...new Set(all)].map((fault) => `${place}: ${fault}`));
      links.push(...pages);
    };
    const write = async (title: string): Promise<void> => {
      await app.expandAll();
      if (!view.isUnwritten)
        reading.sections.push({ title, lines: linesOfPage(view.isFrame ?? false).map(stable) });
      await check(title);
    };

    try {
      isFirstOfItsKind(destinationOf(path, app.routes));
      await write(`${moment}: ${decodeURIComponent(path)}`);
      for (const group of steps) {
        const before = location.href;
        for (const step of group)
          await step
            .run({ ...app, disconnect: () => void (isConnected = false) })
            .catch((error) => pending.push(String(error)));
        const now =
          location.href === before ? '' : ` → ${decodeURIComponent(location.pathname + location.search)}`;
        await write(`${group.map(({ label }) => label).join(', ')}${now}`);
      }
      if (!isConnected) return reading;
      for (const { url: target } of links.splice(0).filter(isFirstOfItsKind)) {
        await app.visit(target.pathname + target.search + target.hash);
        await check(`${moment}: ${path} → ${target.pathname}${target.search}`);
      }
      return reading;
    } finally {
      await app.close();
      logged.mockRestore();
    }
  }

  return {
    read,
    close: async () => {
      await Promise.all([...scenes.values()].map((scene) => scene.close()));
    },
  };
}
