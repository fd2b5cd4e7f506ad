import { queryOptions, useQuery } from '@tanstack/react-query';
import { useEffect, useSyncExternalStore } from 'react';
import { send } from '../api/client';
import { reload, sessionQuery } from '../api/queries';
import { isLoginRequired, noteInput, noteLogin, onLoginChange } from '../api/session';
import { serviceUrl } from '../api/urls';

interface LoginMethod {
  node: string;
  login: 'password' | 'openid' | 'none';
}

const JSON_HEADERS = { Accept: 'application/json', 'Content-Type': 'application/json' };
const INPUT_EVENTS = ['pointerdown', 'keydown', 'wheel', 'click', 'input'];

/** The session expires within this time: warn, and check often whether another tab extends it. */
export const WARNING_MS = 120_000;

/** The tabs of a browser share the cookie, so a login in one of them counts for all. */
const tabs = new BroadcastChannel('safekit-login');

export const loginMethodQuery = queryOptions({
  queryKey: ['loginMethod'],
  queryFn: async () => {
    const response = await send(new Request(serviceUrl('login'), { headers: JSON_HEADERS }));
    return (await response.json()) as LoginMethod;
  },
});

export function announceLogin() {
  tabs.postMessage('login');
}

function resume() {
  noteInput();
  noteLogin();
  // Reads have waited for the login, but checks that are sent as POST have failed.
  void reload({ predicate: (query) => query.state.error !== null });
  void reload({ queryKey: sessionQuery.queryKey });
}

export async function logIn(username: string, password: string) {
  const body = JSON.stringify({ username, password });
  await send(new Request(serviceUrl('login'), { method: 'POST', headers: JSON_HEADERS, body }));
  resume();
  announceLogin();
}

export async function logOut() {
  await send(new Request(serviceUrl('logout'), { method: 'POST', headers: JSON_HEADERS }));
  // A reload leaves nothing of this user in memory.
  location.reload();
}

export function useLoginRequired(): boolean {
  return useSyncExternalStore(onLoginChange, isLoginRequired);
}

/** Keeps the user's role and the end of the session current. */
export function useSessionUpdates() {
  useEffect(() => {
    const stop = new AbortController();
    const options = { signal: stop.signal, capture: true, passive: true };
    INPUT_EVENTS.forEach((type) => addEventListener(type, noteInput, options));
    tabs.addEventListener('message', resume, options);
    return () => stop.abort();
  }, []);
  return useQuery({
    ...sessionQuery,
    refetchOnWindowFocus: 'always',
    refetchInterval: ({ state }) => {
      const left = (state.data?.deadline ?? Infinity) - Date.now();
      return state.error || left < 2 * WARNING_MS ? 5_000 : 60_000;
    },
  });
}
