/**
 * Checks every member at an address where it is reachable. The member list may give an address on a private
 * cluster network, so a connection failure there does not mean that the member is faulty.
 */

import { originOf } from '#core/lxd/endpoints.ts';
import type { MemberSearchResult } from '#core/lxd/find-member.ts';
import type { LxdMember } from '#core/wire/snapshot.ts';
import type { Check, Finding, FindingReporter } from './finding.ts';
import { presentsPin } from './former-members.ts';

export type MemberCheckContext = {
  /** The configured endpoints, which are checked separately. */
  endpoints: readonly string[];
  /** Configured endpoint overrides, by member name. */
  set: Readonly<Record<string, string>>;
  /** Checks the server at `origin`, which is expected to be `member`. */
  examine(origin: string, member: string): Promise<Finding[]>;
  /** Searches for a member at the addresses that it reports. */
  find(member: string): Promise<MemberSearchResult>;
  /** Whether the member responded at a configured endpoint. Resolves after all endpoints are checked. */
  respondsAtEndpoint(member: string): Promise<boolean>;
  reporter: FindingReporter;
};

export async function examineEach(
  members: readonly Pick<LxdMember, 'server_name' | 'url'>[],
  context: MemberCheckContext,
): Promise<{ findings: Finding[]; cutOff: string[] }> {
  const { endpoints, set, examine, find, respondsAtEndpoint, reporter } = context;
  /**
   * `elsewhere` collects the members that respond only at an address other than the one in the member list.
   */
  const [elsewhere, unreachable, unresolved]: [string[], string[], string[]] = [[], [], []];

  const examineOne = async ({ server_name: name, url }: (typeof members)[number]): Promise<Finding[]> => {
    const override = set[name];
    if (override !== undefined) return endpoints.includes(override) ? [] : examine(override, name);
    const listed = originOf(url);
    if (listed !== null && endpoints.includes(listed)) return [];
    const findings = listed === null ? [] : await examine(listed, name);
    // A server that presents the pinned certificate is the member, so report its findings even if they are
    // errors.
    if (presentsPin(findings)) return findings;
    if (await respondsAtEndpoint(name)) {
      elsewhere.push(name);
      return [];
    }
    const { forwarded, direct } = await find(name);
    if (direct !== null) {
      elsewhere.push(name);
      return endpoints.includes(direct.origin) ? [] : examine(direct.origin, name);
    }
    if (forwarded === null || !findings.every(isAtMostConnectionProblem)) return findings;
    const isUnresolved = findings.some(({ check, finding }) => check === 'dns' && finding === 'problem');
    (isUnresolved ? unresolved : unreachable).push(name);
    return [];
  };

  const findings = (await Promise.all(members.map(examineOne))).flat();
  const unknownNames = Object.keys(set).filter((name) =>
    members.every(({ server_name }) => server_name !== name),
  );
  const summaries = [
    ...(elsewhere.length === 0
      ? []
      : [
          reporter.ok(
            'members',
            `${elsewhere.join(', ')}: unreachable at the address on the member list, but reachable at another`,
          ),
        ]),
    ...(unreachable.length === 0
      ? []
      : [reporter.note('members', `${unreachable.join(', ')}: ${UNREACHABLE}`, SET_ADDRESSES)]),
    ...(unresolved.length === 0
      ? []
      : [reporter.note('members', `${unresolved.join(', ')}: ${UNRESOLVED}`, ADD_NAMES)]),
    ...unknownNames.map((name) =>
      reporter.warning(
        'members',
        `the members option lists "${name}", which is not on the member list`,
        RENAME,
      ),
    ),
  ];
  return { findings: [...summaries, ...findings], cutOff: [...unreachable, ...unresolved] };
}

/** Returns false only for a problem that is not a DNS, TCP or TLS failure. */
const isAtMostConnectionProblem = ({ check, finding }: Finding): boolean =>
  finding !== 'problem' || CONNECTION_CHECKS.has(check);
const CONNECTION_CHECKS: ReadonlySet<Check> = new Set(['dns', 'tcp', 'tls']);

const UNREACHABLE = 'in the cluster, but unreachable from this machine';
const SET_ADDRESSES =
  'if this machine can reach them at other addresses, set those in the "members" option; otherwise the overview shows only the status that the cluster reports';
const UNRESOLVED = 'in the cluster, but the host name does not resolve on this machine';
const ADD_NAMES = 'add each name to DNS or /etc/hosts, or set the URL in the "members" option';
const RENAME = 'correct the name in the configuration, or remove it';
