import { useQuery } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import { isStandalone } from '~domain/members/standalone.ts';
import { detailQuery, hardwareQuery, instancesQuery } from '#web/core/api/member-queries.ts';
import { prefetchLoader } from '#web/core/api/prefetch-loader.ts';
import { Timestamp } from '#web/core/components/time/Timestamp.tsx';
import { useTerms } from '#web/core/components/useTerms.ts';
import { memberApiPaths } from '#web/core/url/member-paths.ts';
import { apiPaths } from '#web/core/url/paths.ts';
import { CopyButton } from '#web/ui/CopyButton.tsx';
import { Panel } from '#web/ui/Panel.tsx';
import { TextAnchor } from '#web/ui/TextLink.tsx';
import { UntrustedText } from '#web/ui/UntrustedText.tsx';
import { useMember } from '../member-context.tsx';
import { RawJson } from './RawJson.tsx';

export const loadRaw = prefetchLoader(({ queryClient, cluster, member, at }) => [
  queryClient.prefetchQuery(detailQuery(cluster, member, at)),
  queryClient.prefetchQuery(hardwareQuery(cluster, member, at)),
  queryClient.prefetchQuery(instancesQuery(cluster, member, at)),
]);

/** Shows the member's raw data and the API endpoints that return it. */
export function RawTab() {
  const { cluster, member, at, nowMs, view } = useMember();
  const terms = useTerms();
  const name = member.server_name;
  const detail = useQuery(detailQuery(cluster, name, at));
  const hardware = useQuery(hardwareQuery(cluster, name, at));
  const instances = useQuery(instancesQuery(cluster, name, at));
  return (
    <>
      <Panel title="API endpoints">
        {at !== 'live' && (
          <p className="border-b border-line px-5 py-3 text-soft">
            Raw {terms.cluster} responses are not stored. This is the data that Rollcall had recorded as of{' '}
            <Timestamp atMs={at} nowMs={nowMs} />.
          </p>
        )}
        <ul className="flex flex-col gap-1.5 px-5 py-3">
          {at === 'live' && !isStandalone(view.snapshot) && (
            <>
              <Endpoint path={memberApiPaths.lxdMember(cluster, name)}>Member (cluster API)</Endpoint>
              <Endpoint path={memberApiPaths.lxdState(cluster, name)}>State (cluster API)</Endpoint>
            </>
          )}
          {at === 'live' && (
            <Endpoint path={memberApiPaths.lxdResources(cluster, name)}>
              Hardware ({terms.cluster} API)
            </Endpoint>
          )}
          <Endpoint path={memberApiPaths.member(cluster, name, at)}>
            {`${terms.Member} (Rollcall ${at === 'live' ? 'API' : 'history'})`}
          </Endpoint>
        </ul>
      </Panel>
      <RawJson
        title="Raw JSON"
        note={at === 'live' ? 'live' : apiPaths.cluster(cluster, at)}
        value={member}
        open
      />
      <RawJson
        title="Server, state and pools"
        note={memberApiPaths.member(cluster, name, at)}
        value={detail.data}
      />
      <RawJson title="Hardware" note={memberApiPaths.hardware(cluster, name, at)} value={hardware.data} />
      <RawJson title="Instances" note={memberApiPaths.instances(cluster, name, at)} value={instances.data} />
    </>
  );
}

function Endpoint({ path, children }: { path: string; children: ReactNode }) {
  return (
    <li className="flex flex-wrap items-center gap-x-4 gap-y-1">
      <TextAnchor href={path}>{children}</TextAnchor>
      <span className="min-w-0 flex-1 text-sm text-faint">
        <UntrustedText text={path} full />
      </span>
      <CopyButton text={new URL(path, location.href).href} label="Copy URL" />
    </li>
  );
}
