import { testRedaction } from './testing/properties.ts';

testRedaction(300);
