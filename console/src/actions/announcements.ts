import { store } from './store';

/** An action that this tab has started, and whose outcome the user has not dismissed yet. */
export interface Announcement {
  node: string;
  /** The job. A switch has none: it is set at once. */
  id?: number;
  title: string;
}

const KEY = 'safekit.jobs';

const announcements = store(JSON.parse(sessionStorage.getItem(KEY) ?? '[]') as Announcement[]);

export const useAnnouncements = announcements.useValue;

function keep(all: Announcement[]) {
  sessionStorage.setItem(KEY, JSON.stringify(all));
  announcements.set(all);
}

export function announce(job: Announcement) {
  const isRepeated = ({ id, title }: Announcement) => id === job.id && title === job.title;
  keep([...announcements.get().filter((each) => !isRepeated(each)), job]);
}

export function dismiss(job: Announcement) {
  keep(announcements.get().filter((each) => each !== job));
}
