import type { InstancePlan } from '#core/wire/instance-plan.ts';

/** The instances that Rollcall starts after they return to `member`, because the server leaves them stopped. */
export const startedAfterReturn = (plan: readonly InstancePlan[], member: string): InstancePlan[] =>
  plan.filter(
    ({ outcome, location, startedByServer }) =>
      outcome === 'starts' && location !== member && !startedByServer,
  );
