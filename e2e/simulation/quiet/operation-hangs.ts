import type { QuietFault } from './fault.ts';

export const operationHangs: QuietFault = {
  subject: 'member',
  isObservable: ({ access }) => access !== 'restricted',
  prepare({ control }, { member }) {
    const { world, operations } = control.state();
    let id = '';
    let timer: NodeJS.Timeout | undefined;
    // An operation ends with its daemon, so the client tries again.
    const start = async (): Promise<void> => {
      const isUp = world.members().some(({ name, power }) => name === member && power === 'up');
      if (isUp && operations.get(id)?.operation.status !== 'Running')
        id = await control.startOperation({
          member,
          project: 'default',
          description: 'Downloading image',
          seconds: 86_400,
        });
    };
    return {
      set(isOn) {
        clearInterval(timer);
        if (isOn) timer = setInterval(() => void start(), 1000);
        else operations.cancel(id, true);
      },
    };
  },
};
