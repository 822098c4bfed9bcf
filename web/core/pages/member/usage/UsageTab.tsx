export const UsageTab = () => null;
