const RTL_CHARACTERS = '\\u0590-\\u08ff\\u200f\\u202a-\\u202e\\u2066-\\u2069\\ufb1d-\\ufdff\\ufe70-\\ufefc';
const RTL_WORD = new RegExp(`[^\\s,:]*[${RTL_CHARACTERS}][^\\s,:]*(?<!\\.)`, 'gu');

/**
 * Finds words that contain right-to-left or bidi control characters, so that they can be isolated when it is
 * not known which words are names.
 */
export const findRtlTokens = (sentence: string): string[] => sentence.match(RTL_WORD) ?? [];
