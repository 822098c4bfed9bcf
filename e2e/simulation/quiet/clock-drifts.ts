import type { QuietFault } from './fault.ts';

export const clockDrifts: QuietFault = {
  subject: 'member',
  // A comparison needs two members, even after the removal of one.
  isObservable: ({ members }) => members > 2,
  prepare: ({ control }, { member }) => ({
    async set(isOn) {
      if (
        control
          .state()
          .world.members()
          .some(({ name }) => name === member)
      )
        await control.setClock(member, isOn ? 40 : 0);
    },
  }),
};
