/** A fixed seed makes property test failures reproducible. */
import fc from 'fast-check';

fc.configureGlobal({ seed: 20_261_125 });
