import { instanceId } from '~domain/instances/instance.ts';
import { isOpenProblem } from '~domain/problems/record.ts';
import { isFromSensor } from '~domain/problems/sensor-reading.ts';
import type { ProblemRecord } from '~wire/problem.ts';

/** Returns the open quiet failures by `instanceId`. */
export const quietFailuresOf = (records: readonly ProblemRecord[] = []): Map<string, ProblemRecord[]> =>
  Map.groupBy(
    records.filter((each) => each.subject.kind === 'instance' && isFromSensor(each) && isOpenProblem(each)),
    ({ subject: { name, project = 'default' } }) => instanceId({ name: name ?? '', project }),
  );
