import type { TFunction } from 'i18next';
import { MODES, panelsOf } from '../form/panels';
import { capitalized, sentence } from '../ui/text';

type Translate = TFunction<['wizard', 'form']>;

const PANELS = MODES.flatMap((mode) => panelsOf(mode, ''));

const CHANGE =
  /^(?<path>safe[\w/]*)(?:@(?<attribute>\w+))? (?:changes from '(?<before>.*)' to '(?<after>.*)'|is added with '(?<added>.*)'|is removed)$/s;

/** Rewords "safe/service/rfs@async changes from…" with the form's labels. Other texts stay. */
export function describeChange(text: string, t: Translate): string {
  const { path, attribute, before, after, added } = CHANGE.exec(text)?.groups ?? {};
  if (!path) return sentence(capitalized(text));
  const [element, parent] = path.split('/').reverse();
  const panel = PANELS.find((each) => each.element === (element === 'to' ? parent : element));
  const title = panel && t(`form:panels.${panel.key}.title`);
  if (!attribute && before === undefined) {
    if (!title || element === 'to') {
      return t(added ? 'change.added' : 'change.removed', { setting: `<${element}>` });
    }
    return t(added ? 'change.entryAdded' : 'change.entryRemoved', { title, added });
  }
  const field = panel?.fields.find(
    (each) => each.attribute === attribute && (each.of ?? panel.element) === element,
  );
  let setting = attribute ? t('change.attribute', { attribute, element }) : `<${element}>`;
  if (field) {
    const label = t(`form:fields.${field.key}.label`);
    setting = field.key === 'virtualIp' ? label : `${label} (${title})`;
  }
  if (before !== undefined) return t('change.changed', { setting, before, after });
  return t(added ? 'change.set' : 'change.removed', { setting, added });
}
