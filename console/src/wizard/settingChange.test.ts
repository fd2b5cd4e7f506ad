import i18next from 'i18next';
import { expect, test } from 'vitest';
import english from '../locales/en';
import { describeChange } from './settingChange';

await i18next.init({
  lng: 'en',
  resources: { en: english },
  interpolation: { escapeValue: false },
});

test.each([
  [
    "safe/service/vip/interface_list/interface/real_interface/virtual_addr@addr changes from '10.0.0.1' to '10.0.0.2'",
    'Virtual IP address changes from “10.0.0.1” to “10.0.0.2”.',
  ],
  [
    "safe/service/check/tcp/to@port changes from '80' to '81'",
    'Port (TCP checkers) changes from “80” to “81”.',
  ],
  [
    "safe/service/errd@polltimer is added with '5s'",
    'The attribute polltimer of <errd> is set to “5s”.',
  ],
  ["safe/service/rfs/replicated is added with '/srv'", 'Replicated directories: “/srv” is added.'],
  ['safe/service/check/ping is removed', 'Ping checkers: an entry is removed.'],
  ["safe/service/vhost is added with '<vhost>'", '<vhost> is added.'],
  ['the key changes', 'The key changes.'],
])('%s', (reported, shown) => {
  expect(describeChange(reported, i18next.getFixedT('en', ['wizard', 'form']))).toBe(shown);
});
