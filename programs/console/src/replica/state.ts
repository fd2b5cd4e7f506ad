import type { ReplicaView } from '../live/moduleView';
import type texts from '../locales/en/replica.json';
import type { Tone } from '../monitoring/summary';

type Key = keyof typeof texts.state;

const TONES: Record<Key, Tone> = {
  streaming: 'success',
  lagging: 'warning',
  comparing: 'info',
  catching_up: 'info',
  connecting: 'warning',
  idle: 'neutral',
  promoted: 'neutral',
  unknown: 'unknown',
};

/** The state of the stream from the primary to the replica or the history. */
export function streamOf({
  state,
  isReachable,
  isLagging,
}: Pick<ReplicaView, 'state' | 'isReachable' | 'isLagging'>) {
  let key = Object.hasOwn(TONES, state) ? (state as Key) : 'unknown';
  // The primary notices a lost replica only after a timeout.
  if (key === 'streaming' && !isReachable) key = 'unknown';
  if (key === 'streaming' && isLagging) key = 'lagging';
  const isFlowing = ['streaming', 'lagging', 'comparing', 'catching_up'].includes(key);
  return { key, tone: TONES[key], isFlowing };
}
