import { createContext } from 'react';

/** The selected time, which links pass on even from a page that does not depend on it. */
export const KeptAtContext = createContext<'live' | number>('live');
