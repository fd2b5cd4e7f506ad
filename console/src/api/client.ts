import createClient from 'openapi-fetch';
import { ConnectionError, errorOf } from './errors';
import type { paths } from './types';
import { apiUrl } from './urls';

/** Sends a request. Anything but a success is thrown as an ApiError or a ConnectionError. */
export async function send(request: Request): Promise<Response> {
  let response: Response;
  try {
    response = await fetch(request);
  } catch (cause) {
    throw cause instanceof TypeError ? new ConnectionError(cause.message, { cause }) : cause;
  }
  if (!response.ok) {
    throw await errorOf(response);
  }
  return response;
}

/** The typed REST API of a node; without a node, of the connected one. */
export function api(node?: string) {
  return createClient<paths>({ baseUrl: apiUrl('', node), fetch: send });
}

/** The body of a response: `await result(api().GET('/status'))`. */
export async function result<T>(request: Promise<{ data?: T }>): Promise<T> {
  return (await request).data as T;
}
