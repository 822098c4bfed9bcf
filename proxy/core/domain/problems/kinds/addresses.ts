import { fromSensor } from '../from-sensor.ts';
import { type ProblemKind, did, has, instanceNameOf, textParam } from '../kind.ts';
import { nameList } from '../phrases.ts';

export const addressLost: ProblemKind = {
  ...fromSensor('address-lost'),
  notifies: 'none',
  label: 'address lost',
  wording: {
    present: has('lost an IP address'),
    past: did('had lost an IP address'),
    resolved: has('an IP address again'),
  },
  sentence({ problems, first }) {
    const names = problems.map(instanceNameOf);
    return names.length === 1
      ? `${names[0]} is running, but has lost its address ${textParam(first, 'address')}.`
      : `${nameList(names)} are running, but have lost their addresses.`;
  },
  nextStep: () =>
    "Check the DHCP server of the instance's network, then the network settings in the instance.",
};
