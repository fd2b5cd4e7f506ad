import type { Locator, Page } from '@playwright/test';
import { readFile } from 'node:fs/promises';
import { expect, openConsole, openLab, review, test } from './support';
import { codeField, invite, lanForm, nodeField } from './support/cluster';
import { moduleAction, moduleCard, newModule } from './support/modules';
import { editorText, setEditorText } from './support/wizard';

const lab = openLab('fresh', 3);
const { node1, node2, node3 } = lab;

const WIZARD = '/configuration/cluster/config';

function button(within: Page | Locator, name: string): Locator {
  return within.getByRole('button', { name, exact: true });
}

function row(page: Page, module: string, node: string): Locator {
  return moduleCard(page, module).getByRole('row', { name: node });
}

async function downloaded(page: Page, start: () => Promise<void>) {
  const [download] = await Promise.all([page.waitForEvent('download'), start()]);
  const buffer = await readFile(await download.path());
  return { name: download.suggestedFilename(), mimeType: 'application/octet-stream', buffer };
}

function userconfig(comment: string): string {
  return `<safe>
  <!-- ${comment} -->
  <service mode="mirror" boot="off">
    <heart><heartbeat name="private"/></heart>
  </service>
</safe>
`;
}

test('each field of the cluster wizard explains wrong input', async ({ page }) => {
  await openConsole(page, node1, '/configuration/cluster');
  await expect(page).toHaveURL(node1.url(WIZARD));
  const lanName = page.getByRole('textbox', { name: 'LAN name' });
  const [address, name] = [nodeField(page, 1, 2, 'address'), nodeField(page, 1, 2, 'name')];
  await expect(nodeField(page, 1, 1, 'address')).toHaveValue(node1.address());
  await expect(nodeField(page, 1, 1, 'name')).toHaveValue('node1');
  await review(page, 'cluster-first-visit');

  await lanName.clear();
  await button(page, 'Next').click();
  await expect(lanName).toHaveAccessibleDescription(/Enter a name for this network/);
  await expect(address).toHaveAccessibleDescription(/Enter an IP address/);
  await expect(name).toHaveAccessibleDescription(/Enter a name/);

  await lanName.fill('a<b>"');
  await address.fill('10.77.0.2/24');
  await name.fill('node #2');
  await expect(lanName).toHaveAccessibleDescription(/a<b>".*letters/);
  await expect(address).toHaveAccessibleDescription(/an IPv4 address/);
  await expect(name).toHaveAccessibleDescription(/letters/);
  await button(page, 'Next').click();
  await expect(page.getByText('Correct the errors above')).toBeVisible();
  await review(page, 'cluster-wrong-input');

  await lanName.fill('default');
  await address.fill(node1.address());
  await name.fill('node1');
  await expect(address).toHaveAccessibleDescription(/every node of a lan has its own address/i);
  await expect(name).toHaveAccessibleDescription(/appears twice/);
  await address.fill('10.77.0.99');
  await name.fill('node2');
  await expect(address).toHaveAccessibleDescription(/No answer/);
  await nodeField(page, 1, 1, 'address').fill(node3.address());
  await expect(page.getByText(/no node of the cluster has an address of this/i)).toBeVisible();
  await expect(page.getByText(/Line \d/)).toBeHidden();
  await review(page, 'cluster-wrong-addresses');

  await button(page, 'Advanced (XML)').click();
  const editor = page.getByRole('textbox', { name: 'cluster.xml' });
  await expect(editor).toContainText('<node name="node2" addr="10.77.0.99"/>');
  await setEditorText(editor, '<cluster>\n<lans>\n<lan name="default">\n</lans>\n</cluster>');
  await expect(button(page, 'Line 4')).toBeVisible();
  await review(page, 'cluster-xml');

  await page.getByRole('link', { name: 'Modules', exact: true }).click();
  await button(page.getByRole('dialog'), 'Cancel').click();
  await expect(editor).toContainText('<lans>');
  await button(page, 'Form').click();
  await expect(page.getByText('The form cannot show this XML.')).toBeVisible();
  await button(page, 'Reload').click();
  await review(page, 'cluster-reload');
  await button(page, 'Discard and reload').click();
  await expect(address).toHaveValue('');

  await page.getByRole('link', { name: 'Modules', exact: true }).click();
  await page.getByRole('tab', { name: 'Installed modules' }).click();
  await expect(page.getByText('This node is not in a cluster yet.')).toBeVisible();
  await expect(page.getByText('No module is installed')).toBeVisible();
  await review(page, 'modules-empty');
});

test('a second node joins with its invitation code', async ({ page }) => {
  await openConsole(page, node1, WIZARD);
  const address = nodeField(page, 1, 2, 'address');
  await address.fill(` ${node2.address()} `);
  await address.blur();
  await expect(address).toHaveAccessibleDescription(/Run “safekit cluster invite” on it/);
  await node2.safekit('cluster', 'invite');
  await codeField(page, node2).fill('AAAA-BBBB-CCCC-DDDD');
  await expect(codeField(page, node2)).toHaveAccessibleDescription(/does not accept this code/);
  await invite(page, node2);
  await expect(nodeField(page, 1, 2, 'name')).toHaveValue('node2');

  await button(page, 'Next').click();
  await expect(page.getByText(`node2 (${node2.address()}) will join the cluster.`)).toBeVisible();
  await review(page, 'cluster-review-first');
  await button(page, 'Save and apply').click();
  await expect(page.getByText('node1 has applied the configuration.')).toBeVisible();
  await expect(page.getByText('node2 has joined the cluster.')).toBeVisible();
  await review(page, 'cluster-result');
  await button(page, 'Exit').click();
  await expect(page.getByRole('region', { name: 'node2' })).toContainText('Applied on');
});

test('a lan and a third node are added', async ({ page }) => {
  await openConsole(page, node1, WIZARD);
  await button(page, 'Advanced (XML)').click();
  const editor = page.getByRole('textbox', { name: 'cluster.xml' });
  await setEditorText(editor, '<!-- Zürich -->\n' + (await editorText(editor)));
  await button(page, 'Form').click();
  await button(page, 'Add a LAN').click();
  await expect(nodeField(page, 2, 1, 'address')).toHaveValue(node1.address('private'));
  await nodeField(page, 2, 2, 'address').fill(node2.address('private'));
  await button(lanForm(page, 1), 'Add a node').click();
  await nodeField(page, 1, 3, 'address').fill(node3.address());
  await nodeField(page, 1, 3, 'name').fill('node3');

  await button(page, 'Next').click();
  await expect(page.getByText('node3 cannot join now.')).toBeVisible();
  await review(page, 'cluster-review-no-code');
  await expect(button(page, 'Save and apply')).toBeDisabled();
  await button(page, 'Back').click();
  await invite(page, node3);
  await review(page, 'cluster-two-lans');
  await button(page, 'Next').click();
  await expect(page.getByText('No running module will be stopped.')).toBeVisible();
  // A new invitation makes the entered code invalid.
  await node3.safekit('cluster', 'invite');
  await button(page, 'Save and apply').click();
  await expect(page.getByText('node2 has applied the configuration.')).toBeVisible();
  await expect(page.getByText('The change was not completed for node3.')).toBeVisible();
  await expect(page.getByText(/has no invitation with this code/)).toBeVisible();
  await review(page, 'cluster-failed');
  await button(page, 'Back').click();
  await invite(page, node3);
  await button(page, 'Next').click();
  await button(page, 'Save and apply').click();
  await expect(page.getByText('node3 has joined the cluster.')).toBeVisible();

  await button(page, 'Exit').click();
  await expect(page.getByRole('region', { name: 'node2' })).toContainText(node2.address('private'));
  await expect(page.getByRole('region', { name: 'node3' })).toContainText('Applied on');
  await review(page, 'cluster-home');
  const file = await downloaded(page, () => button(page, 'Download cluster.xml').click());
  expect(file.buffer.toString()).toContain('<!-- Zürich -->');
  expect(await node3.safekit('cluster', 'file', 'read')).toBe(file.buffer.toString().trim());
});

test('a module is created, downloaded, restored and replaced', async ({ page }) => {
  const xml = `${lab.safe}/modules/db/conf/userconfig.xml`;
  await openConsole(page, node1, '/configuration/modules');
  await expect(page.getByText('Load balancing of a virtual IP address')).toBeVisible();
  await review(page, 'modules-new');
  const template = await downloaded(page, () => button(page, 'Download farm.safe').click());
  await newModule(page, 'mirror', 'db');

  await page.goto(node1.url('/configuration/modules'));
  await expect(row(page, 'db', 'node1')).toContainText('Not applied');
  await expect(row(page, 'db', 'node2')).toContainText('Not installed');
  await moduleAction(page, 'db', 'History and restore');
  await expect(page.getByRole('dialog')).toContainText('has no history');
  await review(page, 'modules-history-empty');
  await page.keyboard.press('Escape');
  await node1.sh(`rm ${lab.safe}/modules/db/bin/*`);
  await node1.write(xml, userconfig('first'));
  await node1.safekit('-H', 'node1,node2', '-E', 'db');
  await expect(row(page, 'db', 'node2')).toContainText('Applied on');
  const first = await downloaded(page, () => moduleAction(page, 'db', 'Download'));
  expect(first.name).toBe('db.safe');

  await node1.write(xml, userconfig('second'));
  await node1.safekit('config', '-m', 'db');
  await expect(page.getByText('The nodes have applied different configurations')).toBeVisible();
  await moduleAction(page, 'db', 'History and restore');
  await expect(page.getByRole('dialog')).toContainText(/Added:\s*<!-- second -->/);
  await review(page, 'modules-history');
  let restores = 0;
  page.on('request', (request) => {
    if (request.url().includes('/config/restore')) restores++;
  });
  await button(page, 'Restore these files').evaluate((element: HTMLElement) => {
    element.click();
    element.click();
  });
  await expect(row(page, 'db', 'node1')).toContainText('Unapplied changes');
  expect(await node1.sh(`cat ${xml}`)).toContain('first');
  expect(restores).toBe(1);
  await review(page, 'modules-installed');
  await button(page, 'Show changes').click();
  await expect(page.getByRole('dialog')).toContainText('<!-- first -->');
  await review(page, 'modules-changes');
  await page.keyboard.press('Escape');

  await node1.write(xml, userconfig('third'));
  await moduleAction(page, 'db', 'Replace from a .safe file');
  await page.getByLabel('Module file').setInputFiles(first);
  await page.getByLabel('Type “db” to confirm').fill('db');
  await review(page, 'modules-replace');
  await button(page, 'Replace on node1').click();
  await expect(page.getByRole('dialog')).toBeHidden();
  expect(await node1.sh(`cat ${xml}`)).toContain('first');
  expect(restores).toBe(1);
  await node1.safekit('-H', 'node1,node2', '-E', 'db');

  await page.getByRole('tab', { name: 'New module' }).click();
  await button(page, 'Upload a module').click();
  const [file, name] = [page.getByLabel('Module file'), page.getByLabel('Module name')];
  const create = button(page, 'Create and configure');
  await file.setInputFiles({ ...first, buffer: Buffer.alloc(600_000) });
  await expect(file).toHaveAccessibleDescription(/larger than 512 KiB/);
  await review(page, 'modules-upload-wrong-input');
  await file.setInputFiles({ ...first, buffer: Buffer.from('no archive') });
  await expect(name).toHaveAccessibleDescription(/db is already installed/);
  await name.fill('my web');
  await expect(create).toBeDisabled();
  await name.fill('web');
  await create.click();
  await expect(page.getByRole('dialog').getByRole('alert')).toContainText(
    /the uploaded file is not a zip file/i,
  );
  await review(page, 'modules-upload');
  await file.setInputFiles(template);
  await create.click();
  await expect(page).toHaveURL(node1.url('/configuration/modules/web/config'));
  expect(await node1.sh(`cat ${lab.safe}/modules/web/conf/userconfig.xml`)).toContain('"farm"');
});

test('a running module is stopped only with consent', async ({ page }) => {
  await node1.safekit('prim', '-m', 'db');
  await node1.becomes('ALONE Ready', 'db');
  await node1.safekit('-H', '*', '-G', 'lock');
  await openConsole(page, node1, '/configuration/modules');
  await moduleAction(page, 'db', 'Uninstall');
  await expect(page.getByRole('checkbox', { name: 'node1' })).toBeDisabled();
  await expect(page.getByText('db is running.')).toBeVisible();
  await review(page, 'modules-uninstall');

  await page.goto(node1.url('/configuration/cluster'));
  await expect(page.getByRole('region', { name: 'node3' })).toContainText('Configuration locked');
  await button(page, 'Deconfigure').click();
  await expect(page.getByRole('checkbox', { name: 'node1' })).toBeDisabled();
  await review(page, 'cluster-unconfigure');

  await page.goto(node1.url(WIZARD));
  await button(page, 'Remove LAN private').click();
  await button(page, 'Next').click();
  await expect(page.getByText('db will be stopped on node1')).toBeVisible();
  await expect(button(page, 'Save and apply')).toBeDisabled();
  await review(page, 'cluster-review');
  await page.getByRole('checkbox', { name: 'Stop these modules' }).check();
  await page.getByRole('checkbox', { name: 'Unlock the configuration' }).check();
  await button(page, 'Save and apply').click();
  await expect(page.getByText('node3 has applied the configuration.')).toBeVisible();
  await node1.becomes('STOP NotReady', 'db');
});

test('a module is deconfigured, uninstalled, and installed from its backup', async ({ page }) => {
  await openConsole(page, node1, '/configuration/modules');
  await moduleAction(page, 'db', 'Deconfigure');
  await page.getByRole('checkbox', { name: 'node2' }).check();
  await review(page, 'modules-deconfigure');
  await button(page, 'Deconfigure on node2').click();
  await expect(row(page, 'db', 'node2')).toContainText('Not applied');
  await expect(row(page, 'db', 'node1')).toContainText('Applied on');

  await moduleAction(page, 'db', 'Uninstall');
  await page.getByRole('checkbox', { name: 'node1' }).check();
  await page.getByRole('checkbox', { name: 'node2' }).check();
  await button(page, 'Uninstall on node1 and node2').click();
  await expect(page.getByText('Succeeded on node1')).toBeVisible();
  await expect(moduleCard(page, 'db')).toBeHidden();
  await review(page, 'modules-uninstalled');
  expect(await node2.safekit('module', 'list')).toBe('');

  await page.getByRole('tab', { name: 'New module' }).click();
  await button(page, 'Configure manually: db').click();
  await review(page, 'modules-from-backup');
  await page.keyboard.press('Escape');
  await newModule(page, 'backup/db', 'again');
  expect(await node1.sh(`cat ${lab.safe}/modules/again/conf/userconfig.xml`)).toContain('first');
});

test('the pages report a failed request', async ({ page }) => {
  const requests = /\/api\/v1\.0\/(cluster\/config\/signatures|modules)$/;
  await page.route(requests, (route) => route.abort());
  await openConsole(page, node1, '/configuration/cluster');
  await expect(button(page, 'Try again')).toBeVisible();
  await review(page, 'cluster-request-failed');
  await page.getByRole('link', { name: 'Modules', exact: true }).click();
  await expect(page.getByRole('heading', { level: 1 })).toContainText('Module');
  await expect(page.getByRole('alert')).toContainText('The node does not answer.');
  await review(page, 'modules-request-failed');
});

test('the pages work while a node is down, and nodes leave the cluster', async ({ page }) => {
  await node2.safekit('module', 'install', '-m', 'remote', 'generic/farm.safe');
  await openConsole(page, node1, '/configuration/cluster');
  // This gives node3 a cluster key of its own.
  await node3.safekit('cluster', 'genkey');
  await node3.safekit('cluster', 'config');
  const card = page.getByRole('region', { name: 'node3' });
  await expect(card).toContainText('another cluster configuration or key');
  await expect(card).toContainText('choose “Configure the cluster”');
  await review(page, 'cluster-other-key');
  await node3.powerOff();
  await expect(card).toContainText(/Unreachable.*No heartbeat/);
  await review(page, 'cluster-node-down');
  await page.getByRole('link', { name: 'Modules', exact: true }).click();
  await expect(row(page, 'web', 'node3')).toContainText('Unreachable');
  await expect(row(page, 'web', 'node1')).toContainText('Not applied');
  await expect(moduleCard(page, 'remote')).toContainText('remote is not installed on node1.');
  await button(page, 'More actions for remote').click();
  await review(page, 'modules-node-down');
  await page.goto(node1.url('/configuration/modules', 'fr'));
  await expect(row(page, 'web', 'node1')).toContainText('Non appliquée');
  await review(page, 'modules-french');
  await page.goto(node1.url(WIZARD, 'fr'));
  await expect(page.getByText(/node3 est injoignable/)).toBeVisible();
  await review(page, 'cluster-french');

  await page.goto(node1.url(WIZARD));
  await nodeField(page, 1, 2, 'name').fill('second');
  await button(page, 'Next').click();
  await expect(page.getByText('node2 will be renamed to second.')).toBeVisible();
  await review(page, 'cluster-review-node-down');
  await page.getByRole('checkbox', { name: 'Apply without node3' }).check();
  await button(page, 'Save and apply').click();
  await expect(page.getByText('second has applied the configuration.')).toBeVisible();
  await expect(page.getByText('node3 has not received the configuration.')).toBeVisible();
  await review(page, 'cluster-result-node-down');

  await button(page, 'Back').click();
  await button(page, 'Remove node node3 from this LAN').click();
  await button(page, 'Next').click();
  await page.getByRole('checkbox', { name: 'Remove node3 anyway' }).check();
  await review(page, 'cluster-review-removal');
  await button(page, 'Save and apply').click();
  await expect(page.getByText('node3 was removed, but still has the old')).toBeVisible();
  const outcomes = page.getByRole('main').getByRole('heading', { level: 2 });
  await expect(outcomes.first()).toContainText('node3');
  await review(page, 'cluster-result-removal');

  await button(page, 'Exit').click();
  await button(page, 'Deconfigure').click();
  await page.getByRole('checkbox', { name: 'node1' }).check();
  await page.getByRole('checkbox', { name: 'second' }).check();
  await button(page, 'Deconfigure node1 and second').click();
  await expect(page.getByText(/(Succeeded|Started) on second/)).toBeVisible();
  await expect(page.getByText('Succeeded on node1')).toBeVisible();
  await review(page, 'cluster-unconfigured');
  await button(page, 'Dismiss the result').click();
  await expect(page).toHaveURL(node1.url(WIZARD));
  expect((await node2.trySafekit('cluster', 'file', 'read')).exit).not.toBe(0);
});
