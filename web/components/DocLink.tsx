export { DocLink } from '../ui/DocLink.tsx';
