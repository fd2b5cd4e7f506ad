import { expect, openConsole, openLab, review, test } from './support';
import { openTab, reviewTabs } from './support/moduleTabs';

const lab = openLab('farm');
const { node1, node2, node3 } = lab;
const FARM = '/monitoring/modules/farm';

test('the tabs of a farm show its load balancing, and nothing about data', async ({ page }) => {
  await openConsole(page, node1, FARM);
  await expect(page.getByRole('heading', { name: 'Farm module farm' })).toBeVisible();
  await expect(page.getByRole('link', { name: /^(Data|Quarantine|Replication)$/ })).toHaveCount(0);
  await reviewTabs(page, 'module-farm', {
    Log: 'Local state UP Ready',
    Resources: 'Share of the traffic of group',
    Information: 'Load-balancing group',
    Timeline: 'Why?',
    'Health check': 'checks passed',
  });
  await openTab(page, 'What if');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.getByRole('button', { name: `IP checker ${lab.virtualIp()}` }).click();
  await expect(page.getByText('Action stopstart from failover rule ip_failure')).toBeInViewport();
  await page.setViewportSize({ width: 1440, height: 900 });
  await review(page, 'module-farm-what-if');
});

test('the health check and the timeline report a node that is down', async ({ page }) => {
  await openConsole(page, node1, `${FARM}/timeline`);
  await node3.powerOff();
  await expect(page.locator('[data-node=node3][data-state=unreachable]')).toBeVisible();
  await reviewTabs(page, 'module-farm-down', {
    'Health check': 'only the nodes that answered',
    Timeline: 'The state changes of node3 cannot be shown.',
  });

  await node2.safekit('stop', '-m', 'farm');
  await page.goto(node1.url(`${FARM}/timeline`, 'fr'));
  await expect(page.locator('[data-node=node2][data-state="STOP NotReady"]')).toBeVisible();
  await expect(page.getByRole('table')).toContainText('(STOP)');
  await review(page, 'module-farm-french');
});
