export function IncidentsPage() {
  return <main aria-busy="true" />;
}
