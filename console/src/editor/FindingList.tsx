import { Button, HelperText, HelperTextItem } from '@patternfly/react-core';
import InfoIcon from '@patternfly/react-icons/dist/esm/icons/info-circle-icon';
import { useTranslation } from 'react-i18next';
import { sentence } from '../ui/text';
import './editor.css';
import type { Finding } from './positions';

const VARIANTS = { ERROR: 'error', WARNING: 'warning', NOTICE: 'default' } as const;

interface Props {
  findings: readonly Finding[];
  /** Makes each line number a button. */
  onSelect?: (finding: Finding) => void;
}

/** The product's errors and warnings about a configuration file. */
export function FindingList({ findings, onSelect }: Props) {
  const { t } = useTranslation('wizard');
  if (findings.length === 0) return null;
  return (
    <HelperText component="ul" className="sk-findings" aria-label={t('editor.findings')}>
      {findings.map((finding, index) => {
        const line = t('editor.line', { line: finding.line });
        return (
          <HelperTextItem
            key={index}
            component="li"
            variant={VARIANTS[finding.severity]}
            icon={finding.severity === 'NOTICE' ? <InfoIcon /> : undefined}
            screenReaderText={t(`editor.severity.${finding.severity}`)}
          >
            {finding.line > 0 &&
              (onSelect ? (
                <Button variant="link" isInline onClick={() => onSelect(finding)}>
                  {line}
                </Button>
              ) : (
                line
              ))}{' '}
            <strong>{sentence(finding.what)}</strong>
            {[finding.why, finding.correction].filter(Boolean).map((text) => (
              <span key={text} className="sk-finding-detail">
                {sentence(text)}
              </span>
            ))}
          </HelperTextItem>
        );
      })}
    </HelperText>
  );
}
