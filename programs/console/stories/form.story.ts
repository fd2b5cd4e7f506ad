import type { Page } from '@playwright/test';
import { expect, openConsole, openLab, review, test, TRANSITION } from './support';
import { ModuleForm } from './support/form';
import { addImportingTemplate } from './support/importing';
import { load } from './support/load';
import { openTab } from './support/moduleTabs';
import { newModule } from './support/modules';
import { confirm } from './support/monitoring';
import { ModuleWizard } from './support/wizard';

const lab = openLab('cluster');
const { node1, node2 } = lab;

const VIPS = 'Virtual IP addresses';
const DIRECTORIES = 'Replicated directories';
const HEARTBEATS = 'Heartbeat networks';
const PROCESSES = 'Processes and services';
const RULES = 'Load balancing rules';
const EMPTY = /This field needs a value/;

/** A field, a wrong value, what the field must then say, and a right value. */
type Mistake = [panel: string, label: string, wrong: string, message: RegExp, right: string];

async function open(page: Page, template: string) {
  await openConsole(page, node1, '/configuration/modules');
  await newModule(page, template, template);
  return { wizard: new ModuleWizard(page), form: new ModuleForm(page) };
}

/** Makes all mistakes at once, in the last row of each panel, and then corrects them. */
async function explains(form: ModuleForm, name: string, mistakes: Mistake[]) {
  for (const [panel, label, wrong] of mistakes) await form.fill(panel, { [label]: wrong }, -1);
  for (const [panel, label, , message] of mistakes) {
    await expect(form.field(panel, label, -1)).toHaveAccessibleDescription(message);
  }
  await review(form.page, name);
  for (const [panel, label, , , right] of mistakes) await form.fill(panel, { [label]: right }, -1);
  await expect(form.page.getByText('No errors', { exact: true })).toBeVisible();
}

test('each field of a mirror explains wrong input', async ({ page }) => {
  await node1.sh(`mkdir -p ${lab.replicated}/db`);
  const { wizard, form } = await open(page, 'mirror');
  await expect(form.panel(HEARTBEATS)).toBeVisible();
  await expect(form.panel(RULES)).toHaveCount(0);
  await expect(form.panel(DIRECTORIES)).toContainText('Check your backup jobs');
  await review(page, 'form-mirror');
  const checkers = ['TCP checkers', 'Ping checkers', 'Custom checkers', 'Module checkers'];
  for (const panel of [PROCESSES, ...checkers, 'Split-brain checker', HEARTBEATS]) {
    await form.add(panel);
    await expect(form.rows(panel).last().locator('input, select').first()).toBeFocused();
  }
  await expect(form.field(HEARTBEATS, 'Network', 1)).toHaveValue('private');
  const host = node2.address();
  await explains(form, 'form-wrong-input', [
    ['Module startup at boot', 'Startup delay', '500ms', /'500ms'/, '2m'],
    [HEARTBEATS, 'Network', 'default', /Two heartbeats use the lan 'default'/, 'private'],
    [VIPS, 'Virtual IP address', '10.77.0.300', /'10.77.0.300'/, lab.virtualIp()],
    [DIRECTORIES, 'Directory', 'e:\\repdir', /absolute/, `${lab.replicated}/db`],
    [PROCESSES, 'Name', ' ', EMPTY, 'postgres'],
    ['TCP checkers', 'Resource name', '<b>"a" & b', /'<b>"a" & b'/, 'web'],
    ['TCP checkers', 'Address', 'http://web/', /an IP address or a name/, 'localhost'],
    ['TCP checkers', 'Port', '65536', /at most 65535/, '80'],
    ['Ping checkers', 'Resource name', '', EMPTY, 'router'],
    ['Ping checkers', 'Address', '%ROUTER%', /%ROUTER% is not defined/, host],
    ['Custom checkers', 'Resource name', 'my check', /'my check'/, 'mine'],
    ['Custom checkers', 'Program', '', EMPTY, '/bin/true'],
    ['Custom checkers', 'Arguments', '"open', /quote/, '"closed"'],
    ['Module checkers', 'Module', '', EMPTY, 'db'],
    ['Module checkers', 'Address', 'a b', /'a b'/, ''],
    ['Split-brain checker', 'Resource name', 'a/b', /'a\/b'/, 'witness'],
    ['Split-brain checker', 'Witness address', `${host} 1.2.3`, /'1.2.3'/, host],
  ]);

  await form.fill(VIPS, { 'Virtual IP address': '203.0.113.7' });
  await expect(form.field(VIPS, 'Virtual IP address')).toHaveAccessibleDescription(/name its/);
  await form.fill(VIPS, { Interface: 'eth0' });
  await expect(page.getByText('No errors', { exact: true })).toBeVisible();
  await form.fill(VIPS, { Interface: '' });

  await form.fill(VIPS, { 'Virtual IP address': host });
  await expect(page.getByText(/is the address of the node node2/)).toHaveCount(1);
  await form.fill('TCP checkers', { Action: 'Wait until it recovers' });
  await expect(form.field('TCP checkers', 'Action')).toHaveAccessibleDescription(/is unusual/);

  await form.add(DIRECTORIES);
  await page.keyboard.type('%DIRECTORY%/logs');
  await expect(form.field(DIRECTORIES, 'Directory', 1)).toHaveAccessibleDescription(/overlap/);
  await form.fill(VIPS, { 'Interface checker': false, 'IP checker': false });
  const xml = await wizard.xml();
  expect(xml).toContain('<replicated dir="%DIRECTORY%/logs"/>');
  expect(xml).toContain(`<macro name="DIRECTORY" value="${lab.replicated}/db"/>`);
  expect(xml).toMatch(/<interface check="off">.*addr="%VIRTUAL_IP%"[^>]* check="off"/s);
  expect(xml).toContain('<!-- A second network for heartbeats and replication:');

  await wizard.showForm();
  page.on('dialog', (question) => question.accept());
  await load(page, page.url().replace('/en/', '/fr/'));
  await expect(form.field('Répertoires répliqués', 'Répertoire', 1)).toHaveAccessibleDescription(
    /overlap/,
  );
  await review(page, 'form-french');
});

test('a farm has rules, and broken XML has no form', async ({ page }) => {
  const { wizard, form } = await open(page, 'farm');
  await form.fill(VIPS, { 'Virtual IP address': lab.virtualIp(1) });
  await form.add(VIPS);
  await expect(form.panel(DIRECTORIES)).toHaveCount(0);
  await explains(form, 'form-farm', [
    [VIPS, 'Virtual IP address', lab.virtualIp(1), /appears twice/, lab.virtualIp()],
    [RULES, 'Port', 'http', /'http'/, ''],
    ['Monitored services', 'Services', '%UNITS%', /%UNITS% is not defined/, 'nginx'],
  ]);
  await form.remove(RULES, 0);
  await expect(form.panel(RULES).getByRole('button', { name: 'Add a rule' })).toBeFocused();

  await wizard.editXml((xml) =>
    xml
      .replace('boot="on"', 'boot="yes"')
      .replace('<lan name="default">', '<lan name="lost">')
      .replace('proto="tcp"', 'proto="sctp"')
      .replace('<user>', '<rfs/><user>'),
  );
  await wizard.showForm();
  const boot = form.field('Module startup at boot', 'Startup type');
  await expect(boot).toHaveAccessibleDescription(/'yes'\. Select a value from the list\./);
  await expect(form.field(HEARTBEATS, 'Network')).toHaveValue('lost');
  await expect(form.field(RULES, 'Protocol')).toHaveAccessibleDescription(/'sctp'/);
  await expect(page.getByText(/Line \d+: <rfs> is not allowed in a farm/)).toBeVisible();
  await review(page, 'form-wrong-xml');

  await wizard.setXml('<safe>\n<service mode="light">\n</safe>');
  await wizard.showForm();
  await expect(page.getByText('The XML has a syntax error near line 3.')).toBeVisible();
  await review(page, 'form-unreadable');
  await wizard.setXml('<safe><service mode="light"/></safe>');
  await wizard.showForm();
  await expect(form.panel(PROCESSES)).toBeVisible();
  await expect(form.panel(VIPS)).toHaveCount(0);
  await review(page, 'form-light');
});

test('an import shows its plan and its progress, and can be cancelled', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const dialog = page.getByRole('dialog');
  await addImportingTemplate(lab);
  await openConsole(page, node1, '/configuration/modules');
  await page.getByRole('tab', { name: 'New module' }).click();
  await expect(button('Set up Whole server')).toBeVisible();
  await expect(button('Set up Docker engine')).toBeVisible();
  await review(page, 'import-catalog');
  await button('Set up Tiny server').click();
  await dialog.getByLabel('Name of the new module').fill('mail');
  await expect(dialog.getByLabel('Directory for the image')).toHaveValue(/mail-image$/);
  await expect(dialog.getByLabel('URL of a page to check')).toBeVisible();
  await dialog.getByLabel('Server to copy').fill('nfs');
  await dialog.getByLabel('Virtual IP address').fill(lab.virtualIp());
  await button('Show the plan').click();
  await expect(dialog).toContainText('An NFS server cannot move.');
  await review(page, 'import-refused');

  await dialog.getByLabel('Server to copy').clear();
  await dialog.getByLabel('Server to copy').pressSequentially('old', { delay: 700 });
  await page.keyboard.press('Tab');
  await button('Show the plan').click();
  await expect(dialog).toContainText('Copy 12 GiB from old.');
  expect(await node1.sh('grep . $SAFE/sources | sort -u | xargs')).toBe('nfs old');
  await review(page, 'import-plan');
  await button('Create the module and copy').click();
  await expect(dialog).toContainText('Copied 40%', { timeout: TRANSITION });
  await review(page, 'import-progress');
  await button('Cancel the copy').click();
  await button('Back to the form').click({ timeout: TRANSITION });

  await node1.sh('touch $SAFE/copied');
  await button('Show the plan').click();
  await button('Create the module and copy').click();
  await button('Start mail for the first time').click({ timeout: TRANSITION });
  await expect(dialog).toContainText('This start stops the imported source');
  await review(page, 'import-handover');
  await confirm(page, 'Start with node1 as primary');
  await expect
    .poll(() => node1.safekit('state', '-m', 'mail'), { timeout: TRANSITION })
    .toMatch(/PRIM.*\bReady/);
});

test('the module page shows what a server reports, and its journal', async ({ page }) => {
  const image = `${lab.safe.replace(/[^/]*$/, '')}mail-image`;
  const row = (name: string) => page.getByRole('row', { name });
  await openConsole(page, node2, '/monitoring/modules/mail/nodes/node1/services');
  await expect(page.getByText('does not report its state')).toBeVisible();
  await node1.write(`${image}/journal`, 'postfix: fatal: no such user');
  await node1.write(
    `${image}/report`,
    [
      'system|degraded',
      'unit|logrotate.service|failed|Rotate <b>log</b> files',
      'port|25|postfix.service',
      'lost|udp:53|named.service',
      'usage|1073741824|4294967296|250|2000',
      'container|shop-web-1|running|healthy|registry.example.com/shop/web:2.4|shop',
      'container|shop-db-1|running|unhealthy|postgres:16|shop',
      'container|once|exited||busybox|',
      'unreplicated|/srv/uploads|shop-web-1',
    ].join('\n'),
  );
  await expect(row('logrotate.service')).toContainText('Rotate <b>log</b> files', {
    timeout: TRANSITION,
  });
  await expect(row('shop-db-1')).toContainText(/unhealthy.*postgres:16.*shop/);
  await expect(row('udp:53')).toContainText('named.service');
  await expect(page.getByText('0.25 of 2')).toBeVisible();
  await expect(page.getByText(/\d.* free of \d/)).toBeVisible();
  await review(page, 'module-workload');
  await openTab(page, 'Application log');
  await expect(page.getByText('no such user')).toBeVisible();
  await load(page, page.url().replace('/node1/', '/node2/'));
  await expect(page.getByText('is not mounted on node2')).toBeVisible();
  await load(page, page.url().replace(/\/en\/.*/, '/fr/monitoring'));
  await expect(page.getByText(/unité logrotate.service a échoué/i)).toBeVisible();
  await review(page, 'monitoring-workload');
});
