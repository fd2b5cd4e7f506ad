import { expect, openConsole, openLab, review, test, TRANSITION } from './support';
import { choose, confirm, shows, tile, verdictIs } from './support/monitoring';

const lab = openLab('mirror');
const { node1, node2 } = lab;

/** Makes both nodes drop the incoming packets that match a rule of nftables, or none. */
async function firewall(match?: string) {
  const chain = `chain input { type filter hook input priority 0; ${match ? match + ' drop;' : ''} }`;
  const script = `add table inet story\ndelete table inet story\ntable inet story {\n${chain}\n}`;
  await Promise.all(lab.nodes.map((node) => node.sh(`echo '${script}' | nft -f -`)));
}

test('maintenance and a forgotten switch have banners', async ({ page }) => {
  await openConsole(page, node1);
  const module = page.getByRole('article', { name: 'notes' });
  const banners = page.getByRole('region', { name: 'Maintenance and switches' });
  const dialog = await choose(module, 'Start maintenance of notes');
  await dialog.getByLabel('Duration').selectOption('4 hours');
  await dialog.getByLabel('Reason').fill("<b>Bob's</b> tuning");
  await expect(dialog).toContainText("maintenance on -m notes --for 4h --reason '<b>Bob");
  await confirm(page, 'Start maintenance of notes');
  await expect(banners).toContainText(
    /notes is in maintenance.*Set by admin.* ago\. It ends in 4 hr\. Reason: <b>Bob's<\/b> tuning/,
  );
  await verdictIs(page, 'Planned work is in progress.');
  await expect(module).toContainText('node2 is ready, but automatic failover is off');

  await choose(tile(page, node1), 'Stop on node1');
  await expect(dialog).toContainText('stays down: node2 does not take over');
  await dialog.getByRole('button', { name: 'Cancel' }).click();

  await choose(tile(page, node2), 'Turn checkers off for node2');
  await confirm(page, 'Turn checkers off for node2');
  await expect(banners).toContainText('The checkers of notes are off on node2.');
  await review(page, 'maintenance');

  for (const action of ['End maintenance of notes', 'Turn checkers on for node2']) {
    await banners.getByRole('button', { name: action }).click();
    await confirm(page, action);
  }
  await expect(banners).toBeHidden();
  await verdictIs(page, 'All is well.');
});

test('a split brain is the headline, and its remedies repair it', async ({ page }) => {
  await openConsole(page, node1);
  const problems = page.getByRole('region', { name: 'Problems' });
  await lab.cut(node1, node2, 'default');
  await expect(page.getByText('Heartbeat on default Down')).toBeVisible({ timeout: TRANSITION });
  await expect(page.getByText('Heartbeat on private (flow) Up')).toBeVisible();
  await expect(page.getByText('can take over, but a heartbeat network is down')).toBeVisible();

  await firewall(`ip saddr { ${node1.address('private')}, ${node2.address('private')} }`);
  await node2.becomes('ALONE Ready');
  await node1.becomes('ALONE Ready');
  await node2.write(`${lab.replicated}/only-on-node2`, 'acknowledged');
  await expect(
    page.getByText('node2 is unreachable: it may be down, or only cut off'),
  ).toBeVisible();

  // The daemons reach each other again, but the module's heartbeats are still lost.
  await firewall('udp dport 8888');
  await verdictIs(page, 'Split brain: both nodes are primary for notes.');
  await expect(page.getByText('notes: node1 sees node2 as Unknown')).toBeVisible();
  await review(page, 'split-brain');

  await choose(tile(page, node2), 'Stop on node2');
  await expect(page.getByRole('dialog')).toContainText(
    'Each node has changes that the other lacks',
  );
  await confirm(page, 'Stop on node2');
  await shows(page, node2, 'STOP NotReady');
  await firewall();
  await lab.heal();

  await problems.getByRole('button', { name: 'Start on node2' }).click();
  await confirm(page, 'Start on node2');
  await shows(page, node2, 'SECOND Ready');
  await shows(page, node1, 'PRIM Ready');
  await expect(problems).toContainText('during a split brain are in quarantine');
  await expect(problems.getByRole('link', { name: 'Show the quarantine' })).toBeVisible();
  await problems.getByRole('button', { name: 'Acknowledge the quarantine on node2' }).click();
  await confirm(page, 'Acknowledge the quarantine on node2');
  await verdictIs(page, 'All is well.');
});

test('a node that waits for its lost peer is started as primary', async ({ page }) => {
  await openConsole(page, node1);
  await choose(tile(page, node1), 'Stop on node1');
  await expect(page.getByRole('dialog')).toContainText('node2 takes over');
  await confirm(page, 'Stop on node1');
  await shows(page, node2, 'ALONE Ready');
  await shows(page, node1, 'STOP NotReady');
  await node2.powerOff();
  await node1.safekit('start', '-m', 'notes');
  await shows(page, node1, 'WAIT NotReady');
  const problems = page.getByRole('region', { name: 'Problems' });
  await expect(problems).toContainText('node1 is waiting for node2', { timeout: TRANSITION });
  await review(page, 'waiting');

  await problems.getByRole('button', { name: 'Start node1 as primary' }).click();
  const dialog = page.getByRole('dialog');
  await expect(dialog).toContainText('Everything that was written on node2');
  await expect(dialog.getByRole('button', { name: 'Start node1 as primary' })).toBeDisabled();
  await dialog.getByLabel('Type notes to confirm').fill('notes');
  await confirm(page, 'Start node1 as primary');
  await shows(page, node1, 'ALONE Ready');
});
