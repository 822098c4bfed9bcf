const PAST_TENSE: Readonly<Record<string, string>> = {
  is: 'was',
  are: 'were',
  has: 'had',
  have: 'had',
  does: 'did',
  do: 'did',
  can: 'could',
  cannot: 'could not',
  keeps: 'kept',
  responds: 'responded',
  refuses: 'refused',
  rejects: 'rejected',
  presents: 'presented',
  reports: 'reported',
  runs: 'ran',
  restarts: 'restarted',
};
const PRESENT_TENSE = new RegExp(`(?<= )(?:${Object.keys(PAST_TENSE).join('|')})(?= |$)`, 'g');

/** Converts the text of a problem, such as `lxd-2 is offline`. Other verbs stay as they are. */
export const inPastTense = (text: string): string =>
  text.replaceAll(PRESENT_TENSE, (verb) => PAST_TENSE[verb] ?? verb);
