import { describe, expect, it } from 'vitest';
import type { ProblemRecord } from '#core/wire/problem.ts';
import { assessmentOf } from '../briefing/assessment.ts';
import { listParams } from '../instances/instance-lists.ts';
import { problemInterval } from '../testing/problem-intervals.ts';
import { MINUTE, offline, online, silent, snapshotOf } from '../testing/snapshots.ts';
import { accountOf } from './account.ts';
import { describeAccount } from './message.ts';
import { pastTitleOf } from './past-title.ts';
import { fromRecord } from './recorded.ts';
import { summaryOf } from './summary.ts';
import { titleOf } from './title.ts';

describe('the briefing', () => {
  /** `domains` has the domain of h1, h2 and so on. */
  function headlineOf(domains: readonly string[], down: readonly string[]) {
    const members = domains.map((failure_domain, index) => {
      const name = `h${index + 1}`;
      const roles = index < 3 ? ['database', ...(index === 0 ? ['database-leader'] : [])] : [];
      const member = down.includes(name)
        ? offline(name, MINUTE, { probe: silent({}, 'timeout') })
        : online(name);
      return { ...member, roles, failure_domain };
    });
    const { problems: _recorded, ...snapshot } = snapshotOf({ members });
    return assessmentOf(snapshot).briefing[0];
  }
  const racks = ['rack-1', 'rack-1', 'rack-2', 'rack-3', 'rack-3', 'rack-3', 'rack-4'];

  it('names a domain whose members are all down, and still lists them', () => {
    expect(headlineOf(racks, ['h4', 'h5', 'h6'])).toMatchObject({
      title: expect.stringMatching(/^rack-3 is /),
      failureDomain: 'rack-3',
      members: ['h4', 'h5', 'h6'],
      nextStep: { text: 'Check the power and network of rack-3.' },
    });
  });

  it.each([
    ['a part of the domain is down', racks, ['h4', 'h5']],
    ['another member is down too', racks, ['h4', 'h5', 'h6', 'h7']],
    ['the domain has one member', racks, ['h7']],
    ['the domain is the default', ['a', 'b', 'c', 'default', 'default'], ['h4', 'h5']],
    ['the domain has the name of a member', ['a', 'b', 'c', 'h4', 'h4'], ['h4', 'h5']],
    ['the domain is the whole cluster', ['rack-1', 'rack-1', 'rack-1'], ['h1', 'h2', 'h3']],
  ])('names no domain if %s', (_case, domains, down) => {
    const item = headlineOf(domains, down);
    expect(item?.level).not.toBe('ok');
    expect(item).not.toHaveProperty('failureDomain');
    expect(`${item?.title} ${item?.nextStep?.text}`).not.toMatch(/rack|default/);
  });
});

describe('the records', () => {
  const outage = (member: string, fromMs: number, toMs: number | null): ProblemRecord =>
    problemInterval('silent', member, fromMs, toMs, { params: { domain: 'rack-3', domainSize: 2 } });
  const restarted = (member: string): ProblemRecord =>
    problemInterval('workload-down', member, 0, MINUTE, {
      params: listParams('restarted', [`db-${member}`, `web-${member}`]),
    });

  function textsOf(records: readonly ProblemRecord[]) {
    const account = accountOf(records.map(fromRecord));
    const time = (): string => '03:29';
    return {
      title: titleOf(account)?.text,
      pastTitle: pastTitleOf(account)?.text,
      message: describeAccount(account, { situation: null, time }),
      summary: summaryOf(account, { time, nowMs: MINUTE, preceding: null, doubts: [] }).join(' '),
    };
  }

  it('name the domain of a resolved incident without a snapshot', () => {
    const records = [outage('h3', 0, 40_000), outage('h6', 0, 50_000), restarted('h3'), restarted('h6')];
    expect(textsOf(records)).toEqual({
      title: 'rack-3 and its 4 instances are back',
      pastTitle: expect.stringMatching(/^rack-3 failed, and 4 instances/),
      message: expect.stringContaining('rack-3 was unreachable'),
      summary: expect.stringMatching(/^The 2 members of rack-3 stopped responding/),
    });
  });

  it('name the member that is still down once another is back', () => {
    expect(textsOf([outage('h3', 0, 40_000), outage('h6', 0, null)]).title).toBe('h6 is unreachable');
  });

  it('name no domain whose members were down one after another', () => {
    const texts = textsOf([outage('h3', 0, 10_000), outage('h6', 20_000, 30_000)]);
    expect(JSON.stringify(texts)).not.toContain('rack-3');
  });
});
