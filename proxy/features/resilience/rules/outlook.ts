import { describeProjectCounts } from '#core/domain/account/by-project.ts';
import { qualifiedName } from '#core/domain/instances/instance-name.ts';
import { instanceCount, nameList } from '#core/domain/problems/phrases.ts';
import { paragraph } from '#core/domain/text/clause.ts';
import type { FailureOutcome, FailureScenario } from '../wire/resilience.ts';
import { conditionOf, conjugate, downCount } from './sentences.ts';

/** The prediction shares one line with the member's status. */
const MAX_PROJECTS = 3;

function describeDown(outcome: FailureOutcome | undefined): string {
  if (outcome === undefined) return 'the effect on instances is unknown';
  const { examples, byProject, unknown, restarts } = outcome;
  const total = downCount(outcome);
  const doubt = unknown === 0 ? '' : `the outcome for ${instanceCount(unknown)} is unknown`;
  if (total > 0) {
    const names =
      describeProjectCounts(total, byProject?.staysDown ?? [], MAX_PROJECTS) ??
      nameList(examples.staysDown.map(qualifiedName), { total });
    return `${names} ${conjugate(total, 'stay')} down${doubt && `, and ${doubt}`}`;
  }
  if (restarts === 0) return doubt || 'no running instance is affected';
  return doubt || `${instanceCount(restarts)} ${conjugate(restarts, 'restart')} elsewhere`;
}

/** Names what stays down. It mentions the database only if that is at risk. */
export function describeOutlook(scenario: FailureScenario): string {
  const { outcomes, quorum } = scenario;
  // If healing is unknown, the last outcome assumes the server's default, which is off.
  const down = describeDown(outcomes.at(-1));
  const condition = down === describeDown(outcomes[0]) ? '' : ' and healing is off';
  const mayCrash = outcomes[0]?.leaderCrash?.losesQuorum === true;
  const risk = quorum.state === 'lost' && !mayCrash ? 'would stop' : 'could stop';
  return paragraph(
    `${conditionOf(scenario)}${condition}, ${down}.`,
    quorum.state === 'holds' && !mayCrash ? '' : `The cluster database ${risk}.`,
  );
}
