import { expect, type Page } from '@playwright/test';
import type { Lab } from './lab';

/**
 * Creates a module from a template such as "mirror" or "backup/db", and leaves its wizard open.
 * The page must show the console in English.
 */
export async function newModule(page: Page, template: string, name: string): Promise<void> {
  const modules = page.url().replace(/(\/console\/en)\b.*/, '$1/configuration/modules');
  if (page.url() !== modules) await page.goto(modules);
  await page.getByRole('tab', { name: 'New module' }).click();
  const file = template.replace(/(\.safe)?$/, '.safe');
  const card = file.includes('/')
    ? `[data-template="${file}"]`
    : `[data-template$="/${file}"]:not([data-template^="backup/"])`;
  await page.locator(card).getByRole('button', { name: 'Configure' }).click();
  await expect(page.getByLabel('Module name')).toBeFocused();
  await page.getByLabel('Module name').fill(name);
  await page.getByRole('button', { name: 'Create and configure' }).click();
  await expect(page).toHaveURL(`${modules}/${name}/config`);
}

/** The card of an installed module. */
export function moduleCard(page: Page, module: string) {
  return page.getByRole('region', { name: module, exact: true });
}

/** Chooses an entry in the menu of an installed module. */
export async function moduleAction(page: Page, module: string, entry: string): Promise<void> {
  await page.getByRole('button', { name: `More actions for ${module}`, exact: true }).click();
  await page.getByRole('menuitem', { name: entry }).click();
}

/** Opens the form of the template with this title, on the page of the modules. */
export async function setUp(page: Page, title: string) {
  await page.getByRole('tab', { name: 'New module' }).click();
  await page.getByRole('button', { name: `Set up ${title}` }).click();
  return page.getByRole('dialog');
}

/** Puts a template into the catalog of node1. */
export async function addTemplate({ node1 }: Lab, name: string, files: Record<string, string>) {
  for (const [file, text] of Object.entries(files)) {
    await node1.write(
      `$SAFE/${name}/${file}`,
      file.startsWith('bin/') ? `#!/bin/sh\n${text}\n` : text,
    );
  }
  await node1.sh(
    `cd $SAFE/${name} && chmod +x bin/* && zip -qr $SAFE/Application_Modules/published/${name}.safe .`,
  );
}

/** A mirror without an application, which costs one process on each node. */
export async function addMirror(lab: Lab, module: string) {
  const { node1, node2 } = lab;
  const directory = `${lab.replicated}-${module}`;
  await Promise.all([node1, node2].map((node) => node.sh(`mkdir ${directory}`)));
  await node1.safekit('module', 'install', '-m', module, 'softerrd.safe');
  await node1.sh(`rm $SAFE/modules/${module}/bin/*`);
  await node1.write(
    `$SAFE/modules/${module}/conf/userconfig.xml`,
    `<safe><service mode="mirror">
       <heart timeout="12000" protection="none"><heartbeat name="default"/></heart>
       <rfs><replicated dir="${directory}"/></rfs>
     </service></safe>`,
  );
  await node1.safekit('-H', 'node1,node2', '-E', module);
  await node1.safekit('prim', '-m', module);
  await node1.becomes('ALONE Ready', module);
  await node2.safekit('second', '-m', module);
}
