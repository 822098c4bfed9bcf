/**
 * Evaluates one cron expression as the servers do. JavaScript cron libraries disagree with both of their
 * parsers, for example about steps and about expressions that set both day fields.
 */

import { DAY_MS, HOUR_MS, MINUTE_MS } from './time.ts';

/** github.com/robfig/cron 3.0 and github.com/adhocore/gronx 1.19. */
export type CronParser = 'robfig' | 'gronx';

/** `timesMs` are the sorted times of day of the runs. */
export type CronRuns = { timesMs: readonly number[]; runsOn: (day: CalendarDay) => boolean };

type CalendarDay = { day: number; month: number; weekday: number; lastDay: number };

type Field = { min: number; max: number; names?: readonly string[] };
type Test<T> = (value: T) => boolean;

const MINUTE: Field = { min: 0, max: 59 };
const HOUR: Field = { min: 0, max: 23 };
const DAY: Field = { min: 1, max: 31 };
const MONTH: Field = { min: 1, max: 12, names: 'jan feb mar apr may jun jul aug sep oct nov dec'.split(' ') };
const WEEKDAY: Field = { min: 0, max: 6, names: 'sun mon tue wed thu fri sat'.split(' ') };

const GRONX_TAGS: ReadonlyMap<string, string> = new Map([
  ['@always', '* * * * *'],
  ['@5minutes', '*/5 * * * *'],
  ['@10minutes', '*/10 * * * *'],
  ['@15minutes', '*/15 * * * *'],
  ['@30minutes', '0,30 * * * *'],
]);

const RANGE = /^(?:([*?])|(\d+)(?:-(\d+))?)(?:\/(\d+))?$/;

const isWildcard = (text: string): boolean => text === '*' || text === '?';

function calendarDayOf(atMs: number): CalendarDay {
  const date = new Date(atMs);
  const month = date.getUTCMonth() + 1;
  const lastDay = new Date(Date.UTC(date.getUTCFullYear(), month, 0)).getUTCDate();
  return { day: date.getUTCDate(), month, weekday: date.getUTCDay(), lastDay };
}

function parseRange(text: string, field: Field, parser: CronParser): Test<number> | null {
  const match = RANGE.exec(text);
  if (match === null) return null;
  const [, wildcard, first, last, every] = match;
  const step = Number(every ?? 1);
  let [from, max] = [wildcard ? field.min : Number(first), field.max];
  if (parser === 'gronx') {
    if (wildcard === '?' && every !== undefined) return null;
    if (first === '0' && last === undefined && every !== undefined && step > 0)
      return (value) => value % step === 0;
    if (field === WEEKDAY) {
      // 7 is Sunday on its own and at the start of a range. At the end of a range, it matches no day.
      max = 7;
      if (from === 7 && every === undefined) from = 0;
    }
  }
  const to = last === undefined ? (wildcard || every !== undefined ? max : from) : Number(last);
  if (step === 0 || from < field.min || to > max || from > to) return null;
  return (value) => value >= from && value <= to && (value - from) % step === 0;
}

function parseList<T>(
  text: string,
  { min, names = [] }: Field,
  parsePart: (part: string) => Test<T> | null,
): Test<T> | null {
  const tests = names
    .reduce((result, name, index) => result.replaceAll(name, String(min + index)), text)
    .split(',')
    .map(parsePart);
  return tests.every((test) => test !== null) ? (value) => tests.some((test) => test(value)) : null;
}

const parseField = (text: string, field: Field, parser: CronParser): Test<number> | null =>
  parseList(text, field, (part) => parseRange(part, field, parser));

/** `15W` is the working day of the same month that is nearest to the 15th. */
function isNearestWorkday(wanted: number, { day, weekday, lastDay }: CalendarDay): boolean {
  const isWorkday = (other: number): boolean =>
    other >= 1 && other <= lastDay && ((weekday + other - day + 35) % 7) % 6 !== 0;
  return [0, -1, 1, -2, 2].map((offset) => wanted + offset).find(isWorkday) === day;
}

function parseDay(part: string, parser: CronParser): Test<CalendarDay> | null {
  if (parser === 'gronx') {
    if (part === 'l') return ({ day, lastDay }) => day === lastDay;
    const wanted = /^(\d+)w$/.exec(part)?.[1];
    if (wanted !== undefined) return (date) => isNearestWorkday(Number(wanted), date);
  }
  const test = parseRange(part, DAY, parser);
  return test && (({ day }) => test(day));
}

/** `5#2` is a month's second Friday, and `5L` its last. */
function parseWeekday(part: string, parser: CronParser): Test<CalendarDay> | null {
  const [, wanted, nth] = (parser === 'gronx' && /^([0-7])(?:l|#([1-5]))$/.exec(part)) || [];
  if (wanted !== undefined)
    return ({ day, weekday, lastDay }) =>
      weekday === Number(wanted) % 7 &&
      (nth === undefined ? day + 7 > lastDay : Math.ceil(day / 7) === Number(nth));
  const test = parseRange(part, WEEKDAY, parser);
  return test && (({ weekday }) => test(weekday));
}

/** Otherwise a match of one day field is enough. */
const needsBothDayFields = (day: string, weekday: string, parser: CronParser): boolean =>
  parser === 'robfig'
    ? `${day},${weekday}`.split(',').some((part) => /^[*?](?:\/0*1)?$/.test(part))
    : day.startsWith('*') || day === '?' || weekday.startsWith('*/') || isWildcard(weekday);

/**
 * gronx also accepts seconds before the five fields, and a year after them. The server checks its schedules
 * only at full minutes, so they are dropped if they change nothing. Other values are not interpreted.
 */
function fieldsOf(expression: string, parser: CronParser): string[] {
  if (parser === 'robfig') return expression.split(/\s+/);
  const fields = (GRONX_TAGS.get(expression) ?? expression).split(/\s+/);
  if (fields.length === 7 && isWildcard(fields[6] ?? '')) fields.pop();
  return fields.length === 6 && /^0+$/.test(fields[0] ?? '') ? fields.slice(1) : fields;
}

const valuesOf = ({ max }: Field, test: Test<number>): number[] =>
  Array.from({ length: max + 1 }, (_, value) => value).filter(test);

/** Returns null if the expression is invalid or cannot be interpreted. */
export function parseCron(expression: string, parser: CronParser): CronRuns | null {
  const fields = fieldsOf(expression.trim().toLowerCase(), parser);
  if (fields.length !== 5) return null;
  const [minute = '', hour = '', day = '', month = '', weekday = ''] = fields;
  const isMinute = parseField(minute, MINUTE, parser);
  const isHour = parseField(hour, HOUR, parser);
  const isMonth = parseField(month, MONTH, parser);
  const isDay = parseList(day, DAY, (part) => parseDay(part, parser));
  const isWeekday = parseList(weekday, WEEKDAY, (part) => parseWeekday(part, parser));
  if (!isMinute || !isHour || !isMonth || !isDay || !isWeekday) return null;
  const needsBoth = needsBothDayFields(day, weekday, parser);
  const minutes = valuesOf(MINUTE, isMinute);
  return {
    timesMs: valuesOf(HOUR, isHour).flatMap((each) => minutes.map((at) => each * HOUR_MS + at * MINUTE_MS)),
    runsOn: (date) =>
      isMonth(date.month) && (needsBoth ? isDay(date) && isWeekday(date) : isDay(date) || isWeekday(date)),
  };
}

/** The calendar repeats after 28 years, until 2100. */
const CYCLE_DAYS = 28 * 365 + 7;
let cycle: CalendarDay[] | undefined;

/** Returns the numbers of the days with runs in one cycle, which starts at the Unix epoch. */
function daysOf({ runsOn }: CronRuns): number[] {
  cycle ??= Array.from({ length: CYCLE_DAYS }, (_, index) => calendarDayOf(index * DAY_MS));
  const days: number[] = [];
  for (const [index, date] of cycle.entries()) if (runsOn(date)) days.push(index);
  return days;
}

const longestStep = (values: readonly number[]): number =>
  values.reduce((longest, value, index) => Math.max(longest, value - (values[index - 1] ?? value)), 0);

/** Infinity if there are no runs, as for February 30. */
export function longestCronGapMs(runs: CronRuns): number {
  const [days, { timesMs }] = [daysOf(runs), runs];
  if (days[0] === undefined) return Infinity;
  const spanMs = (timesMs.at(-1) ?? 0) - (timesMs[0] ?? 0);
  return Math.max(longestStep(timesMs), longestStep([...days, days[0] + CYCLE_DAYS]) * DAY_MS - spanMs);
}

/** Infinity if there are no runs. */
export function nextCronRunMs({ timesMs, runsOn }: CronRuns, afterMs: number): number {
  const today = Math.floor(afterMs / DAY_MS);
  for (let day = today; day <= today + CYCLE_DAYS; day += 1) {
    const dayMs = day * DAY_MS;
    const timeMs = runsOn(calendarDayOf(dayMs)) ? timesMs.find((each) => dayMs + each > afterMs) : undefined;
    if (timeMs !== undefined) return dayMs + timeMs;
  }
  return Infinity;
}
