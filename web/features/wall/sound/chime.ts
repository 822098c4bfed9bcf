/** Synthesizes the wall's two-tone chimes. */

/** `worse` falls in pitch and `better` rises. `unknown` repeats one tone and means that there is no data. */
export type Chime = 'worse' | 'better' | 'unknown';

/** Frequencies in Hz. */
const TONES: Readonly<Record<Chime, readonly [number, number]>> = {
  worse: [660, 440],
  better: [440, 660],
  unknown: [330, 330],
};
const TONE_S = 0.35;
const TONE_INTERVAL_S = 0.4;
/** Gain, from 0 to 1. */
const VOLUME = 0.12;
const FADE_S = 0.05;

export type ChimePlayer = {
  /** False while the browser's autoplay policy blocks audio, until the first key press or click. */
  canPlay(): boolean;
  /** Tries to resume audio. Call it after a user gesture. */
  resume(): Promise<void>;
  play(chime: Chime): void;
  close(): void;
};

export function createChimePlayer(): ChimePlayer {
  const context = new AudioContext();
  const tone = (hertz: number, atS: number): void => {
    const oscillator = new OscillatorNode(context, { type: 'sine', frequency: hertz });
    const gain = new GainNode(context, { gain: 0 });
    gain.gain.setValueAtTime(0, atS);
    gain.gain.linearRampToValueAtTime(VOLUME, atS + FADE_S);
    gain.gain.linearRampToValueAtTime(0, atS + TONE_S);
    oscillator.connect(gain).connect(context.destination);
    oscillator.start(atS);
    oscillator.stop(atS + TONE_S);
    oscillator.addEventListener('ended', () => gain.disconnect(), { once: true });
  };
  return {
    canPlay: () => context.state === 'running',
    resume: () => context.resume(),
    play(chime) {
      if (context.state !== 'running') return;
      const [first, second] = TONES[chime];
      tone(first, context.currentTime);
      tone(second, context.currentTime + TONE_INTERVAL_S);
    },
    close: () => void context.close(),
  };
}
