import type { Locator, Page } from '@playwright/test';
import { expect, type LabNode, openConsole, openLab, review, test, TRANSITION } from './support';
import { addTemplate, setUp } from './support/modules';
import { installServices } from './support/services';

const lab = openLab('cluster', 3);
const { node1, node2, node3 } = lab;
const SLOW = { timeout: TRANSITION };
const PASSWORD = 'c0rrect-horse';

type Values = Record<string, string>;

const press = (page: Page, name: string) =>
  page.getByRole('button', { name, exact: true }).click(SLOW);

/** Enters answers by the keys of their questions. */
async function answer(dialog: Locator, answers: Values) {
  for (const [key, value] of Object.entries(answers)) {
    const list = { services: 'Another service', directory: 'Another directory' }[key];
    const field = dialog.locator(`[name="${key}"]:not([type=checkbox])`);
    const target = list ? field.or(dialog.getByLabel(list)) : field;
    if (await target.evaluate((element) => element instanceof HTMLSelectElement)) {
      await target.selectOption(value);
    } else {
      await target.fill(value);
      await target.blur();
    }
  }
}

async function open(page: Page, title: string, answers: Values) {
  await openConsole(page, node1, '/configuration/modules');
  const dialog = await setUp(page, title);
  await dialog.getByLabel('Name of the new module').waitFor();
  const further = dialog.getByRole('button', { name: 'Further parameters' });
  if (await further.isVisible()) await further.click();
  await answer(dialog, answers);
  return dialog;
}

test('the plan objects to a mistyped data directory, and to a node without PostgreSQL', async ({
  page,
}) => {
  // The nodes must not find the database of this machine.
  for (const node of [node1, node2]) await node.sh('mount -t tmpfs none /etc/postgresql');
  const [ip, directory] = [lab.virtualIp(), `${lab.replicated}/mian`];
  const dialog = await open(page, 'PostgreSQL', { module: 'db', peer: 'node2', ip, directory });
  await expect(dialog.getByLabel('The other node').getByRole('option')).toHaveText([
    '',
    'node2',
    'node3',
  ]);
  async function isRefused(reason: string, ...options: string[]) {
    await press(page, 'Show the plan');
    await expect(dialog.getByRole('alert')).toContainText(reason, SLOW);
    await expect(page.getByRole('button', { name: 'Create the module' })).toHaveCount(0);
    const words = `init postgresql.safe -m db --peer node2 --ip ${ip} --directory ${directory} --yes`;
    expect(await node1.trySafekit(...words.split(' '), ...options)).toMatchObject({
      exit: 1,
      out: expect.stringContaining(reason),
    });
    for (const node of [node1, node2]) await node.sh(`test ! -e ${directory}`);
  }
  await isRefused(`node1: there is no PostgreSQL database in ${directory}`);
  await review(page, 'setup-mistyped');

  await node2.sh('mount -t tmpfs none /usr/lib/postgresql');
  await answer(dialog, { 'set.DATABASE': 'shop', password: PASSWORD });
  const options = ['--set', 'DATABASE=shop', '--password', PASSWORD];
  await isRefused('Run there: apt-get install postgresql', ...options);
  await expect(dialog.getByRole('alert')).toContainText('is not installed on node2');
  await node2.sh('umount /usr/lib/postgresql');

  await answer(dialog, { module: 'shop' });
  await press(page, 'Show the plan');
  await expect(dialog).toContainText(
    `empty PostgreSQL database will be created in ${directory}`,
    SLOW,
  );
  await review(page, 'setup-new-database');
});

test('a refusal that the plan cannot foresee shows its cause', async ({ page }) => {
  await addTemplate(lab, 'picky', {
    'conf/template.xml': '<template title="Picky" description="Needs a license."/>',
    'conf/userconfig.xml': '<safe><service mode="light"><user/></service></safe>',
    'bin/config': '[ "$(uname -n)" != node2 ] || { echo "The license has expired"; exit 1; }',
  });
  const dialog = await open(page, 'Picky', {});
  await press(page, 'Show the plan');
  await press(page, 'Create the module');
  await expect(dialog.getByRole('alert')).toContainText('node2: The license has expired', SLOW);
  await review(page, 'setup-refused');
});

/** The value of each field, by the key of its question. A check box stands for an item, or for yes. */
function shownIn(dialog: Locator): Promise<Values> {
  return dialog.locator('form [name]').evaluateAll((fields: HTMLInputElement[]) => {
    const all: Record<string, string[]> = {};
    for (const { name, type, value, checked } of fields) {
      all[name] ??= [];
      if (type !== 'checkbox') all[name].push(value);
      else if (value === 'on') all[name].push(checked ? 'yes' : 'no');
      else if (checked) all[name].push(value);
    }
    return Object.fromEntries(Object.entries(all).map(([key, values]) => [key, values.join(', ')]));
  });
}

/** Returns a function that finds a field's value in the module. It has none for an unknown field. */
async function readerOf(page: Page, { module = '', password = '' }: Values, peer: LabNode) {
  const xml = await peer.sh(`cat $SAFE/modules/${module}/conf/userconfig.xml`);
  const at = (xpath: string) =>
    page.evaluate(
      ([text = '', path = '']) => {
        const config = new DOMParser().parseFromString(text, 'text/xml');
        const macro = (name: string) =>
          config.querySelector(`macro[name=${name}]`)?.getAttribute('value') ?? '';
        const found = config.evaluate(path, config);
        const values = [];
        for (let each = found.iterateNext(); each; each = found.iterateNext()) {
          values.push(
            (each.nodeValue ?? each.nodeName).replace(/%(\w+)%/g, (_, name) => macro(name)),
          );
        }
        return values.length > 0 ? values.join(', ') : undefined;
      },
      [xml, xpath],
    );
  const hasModule = async (node: LabNode) =>
    (await node.trySh(`test -d $SAFE/modules/${module}`)).exit === 0;
  const access = async () =>
    (await node1.sh(`tail -n 1 ${await at('//replicated/@dir')}/pg_hba.conf`)).split(/[ "]+/);
  const readers: Record<string, () => Promise<string | undefined>> = {
    module: async () => ((await hasModule(node1)) ? module : ''),
    peer: async () =>
      ((await hasModule(node2)) ? 'node2' : '') + ((await hasModule(node3)) ? 'node3' : ''),
    arbiter: async () => (await at('//arbiter/@node')) ?? 'none',
    witness: async () => (await at('//witness/@addr')) ?? ((await at('//witness')) && 'gateway'),
    ip: () => at('//virtual_addr/@addr'),
    directory: () => at('//replicated/@dir'),
    services: () => at('//var[@name="SERVICES"]/@value'),
    commit: async () => (await at('//rfs/@commit')) ?? 'write',
    ports: () => at('//tcp/to/@port'),
    url: () => at('//http/to/@url'),
    drill: async () => ((await at('//drill/@schedule')) ? 'yes' : 'no'),
    'set.DATABASE': async () => (await access())[1],
    'set.CLIENTS': async () => (await access())[3],
    async password() {
      await node1.safekit('module', 'start', '-m', module, '--source', 'node1');
      const server = `${await at('//virtual_addr/@addr')}:${await at('//tcp/to/@port')}`;
      return lab.client(
        `psql -XAt postgresql://shop:${password}@${server} -c "select '${password}'"`,
      );
    },
  };
  return (key: string) =>
    readers[key]?.() ?? at(`//macro[@name="${key.replace(/^set\./, '')}"]/@value`);
}

const FORMS: { title: string; peer: LabNode; answers: () => Values }[] = [
  {
    title: 'PostgreSQL',
    peer: node2,
    answers: () => ({
      ip: lab.virtualIp(1),
      directory: `${lab.replicated}/database`,
      'set.DATABASE': 'shop',
      password: PASSWORD,
      'set.RECOVERY_TARGET': '20',
    }),
  },
  {
    title: 'Any systemd service',
    peer: node3,
    answers: () => ({
      arbiter: 'none',
      ip: lab.virtualIp(2),
      services: 'service1, service2',
      directory: `${lab.replicated}/files`,
      commit: 'sync',
      ports: '80, 8080',
      url: `http://${lab.virtualIp(2)}:8080/health`,
    }),
  },
];

for (const { title, peer, answers } of FORMS) {
  test(`${title}: the module has each value that the form shows`, async ({ page }) => {
    // The previous module has made node3 its arbiter, which restricts that node.
    if (peer === node3) await node1.safekit('cluster', 'trust', 'node3');
    if (answers().services) {
      for (const node of [node1, peer]) await installServices(node);
      await node1.sh(`mkdir ${answers().directory}`);
    }
    const dialog = await open(page, title, { peer: peer.name, ...answers() });
    await press(page, 'Show the plan');
    await expect(page.getByRole('button', { name: 'Create the module' })).toBeEnabled(SLOW);
    const shown = await shownIn(dialog);
    expect(shown).toMatchObject(answers());
    await press(page, 'Create the module');
    await expect(dialog).toBeHidden(SLOW);

    const read = await readerOf(page, shown, peer);
    const created: Record<string, string | undefined> = {};
    for (const key of Object.keys(shown)) created[key] = await read(key);
    expect(created).toEqual(shown);
  });
}
