/** The input and output of server-side rendering. The browser hydrates from the same data. */

import type { ClusterResponse, ClustersResponse } from './api.ts';
import type { Installation } from './installation.ts';
import type { SessionViewer } from './session.ts';

export type FirstPage = {
  /** Path and query, relative to Rollcall's base path. After a redirect, this is the target URL. */
  url: string;
  /** Only the clusters that this viewer may access. */
  clusters: ClustersResponse;
  /** The cluster at the time given in the URL. Null if the page shows only the cluster list. */
  cluster: ClusterResponse | null;
  /** The live state of every cluster, if the page shows all of their servers. */
  views?: ClusterResponse[];
  viewer: SessionViewer | null;
  installation: Installation;
  /** The viewer's time zone and theme, from a cookie. Untrusted input. */
  appearance: string;
  /** The configured time zone. Defaults to UTC. */
  timeZone?: string;
};

/** `css` contains the inline styles that were extracted from `html`. */
export type RenderedPage = { html: string; css: string };

/** The interface of the server bundle that Vite builds. */
export type PageRenderer = {
  /** Attributes of the root element, which are available before rendering. */
  attributesOf(page: FirstPage): Readonly<Record<string, string>>;
  /** `root` is the base path under which Rollcall is served. */
  renderPage(page: FirstPage, root: string): Promise<RenderedPage>;
};
