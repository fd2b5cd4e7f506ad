import { HelperTextItem } from '@patternfly/react-core';
import { useTranslation } from 'react-i18next';
import { sentence } from '../ui/text';
import type { Finding } from './findings';

const VARIANTS = { ERROR: 'error', WARNING: 'warning', NOTICE: 'default' } as const;

interface Props {
  findings: readonly Finding[];
  withLine?: boolean;
}

/** The content of a HelperText. */
export function FindingItems({ findings, withLine }: Props) {
  const { t } = useTranslation('form');
  return findings.map(({ severity, line, what, why, correction }, index) => {
    const text = sentence(capitalized(what));
    return (
      <HelperTextItem
        key={index}
        variant={VARIANTS[severity]}
        screenReaderText={t(`severity.${severity}`)}
      >
        {withLine && line > 0 ? t('atLine', { line, text }) : text}{' '}
        <span className="sk-form-advice">
          {why && sentence(capitalized(why))} {correction && t('hint', { correction })}
        </span>
      </HelperTextItem>
    );
  });
}

/** A first word such as action="wait" is XML, and keeps its spelling. */
function capitalized(text: string): string {
  return text.replace(/^[a-z](?=[a-z]*[ :])/, (letter) => letter.toUpperCase());
}
