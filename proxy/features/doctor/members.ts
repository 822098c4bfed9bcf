/**
 * Checks every member at an address where it is reachable. The member list may give an address on a private
 * cluster network, so a connection failure there does not mean that the member is faulty.
 */
import { originOf } from '../../lxd/endpoints.ts';
import type { Sought } from '../../lxd/find-member.ts';
import type { LxdMember } from '../../wire/snapshot.ts';
import type { Check, Finding, Speaker } from './finding.ts';

export type Examination = {
  /** The configured endpoints, which are checked separately. */
  endpoints: readonly string[];
  /** Configured endpoint overrides, by member name. */
  set: Readonly<Record<string, string>>;
  /** Checks the server at `origin`, which is expected to be `member`. */
  examine(origin: string, member: string): Promise<Finding[]>;
  /** Searches for a member at the addresses that it reports. */
  find(member: string): Promise<Sought>;
  /** Whether the member responded at a configured endpoint. Resolves after all endpoints are checked. */
  answersAtEndpoint(member: string): Promise<boolean>;
  here: Speaker;
};

export async function examineEach(
  members: readonly Pick<LxdMember, 'server_name' | 'url'>[],
  examination: Examination,
): Promise<Finding[]> {
  const { endpoints, set, examine, find, answersAtEndpoint, here } = examination;
  /** Members reachable only at an unlisted address, and members that are unreachable. */
  const [elsewhere, outOfReach]: [string[], string[]] = [[], []];

  const examineOne = async ({ server_name: name, url }: (typeof members)[number]): Promise<Finding[]> => {
    const due = set[name];
    if (due !== undefined) return endpoints.includes(due) ? [] : examine(due, name);
    const listed = originOf(url);
    if (listed !== null && endpoints.includes(listed)) return [];
    const findings = listed === null ? [] : await examine(listed, name);
    // A server that presents the pinned certificate is the member, so report its findings even if they are
    // errors.
    if (findings.some(({ check, finding }) => check === 'pin' && finding === 'ok')) return findings;
    if (await answersAtEndpoint(name)) {
      elsewhere.push(name);
      return [];
    }
    const { told, at } = await find(name);
    if (at !== null) {
      elsewhere.push(name);
      return endpoints.includes(at.origin) ? [] : examine(at.origin, name);
    }
    if (told === null || !findings.every(isOfTheWay)) return findings;
    outOfReach.push(name);
    return [];
  };

  const findings = (await Promise.all(members.map(examineOne))).flat();
  const strays = Object.keys(set).filter((name) => members.every(({ server_name }) => server_name !== name));
  return [
    ...(elsewhere.length === 0
      ? []
      : [
          here.ok(
            'members',
            `${elsewhere.join(', ')}: unreachable at the address on the member list, but reachable at another`,
          ),
        ]),
    ...(outOfReach.length === 0
      ? []
      : [here.note('members', `${outOfReach.join(', ')}: ${APART}`, GIVE_WAY)]),
    ...strays.map((name) =>
      here.warning('members', `the members option lists "${name}", which is not on the member list`, RENAME),
    ),
    ...findings,
  ];
}

/** True unless the finding is a problem beyond the connection (DNS, TCP or TLS). */
const isOfTheWay = ({ check, finding }: Finding): boolean => finding !== 'problem' || WAY.has(check);
const WAY: ReadonlySet<Check> = new Set(['dns', 'tcp', 'tls']);

const APART = 'in the cluster, but unreachable from this machine';
const GIVE_WAY =
  'if this machine can reach them at other addresses, set those in members; otherwise the overview shows only the status that the cluster reports';
const RENAME = 'correct the name in the configuration, or remove it';
