import { FormGroup, Radio } from '@patternfly/react-core';
import { useId } from 'react';
import { useTranslation } from 'react-i18next';
import { Output } from '../ui/Output';
import type { Conflict } from './requests';

interface Props {
  conflicts: Conflict[];
  onChange: (conflicts: Conflict[]) => void;
}

/** Shows where an update conflicts with the administrator's edits, and asks which version wins. */
export function ConflictChoices({ conflicts, onChange }: Props) {
  const { t } = useTranslation('change');
  const id = useId();
  return conflicts.map(({ file, lines, resolution }, index) => (
    <FormGroup key={file} role="radiogroup" isStack label={t('conflict', { file })}>
      <Output text={lines} />
      {(['keep', 'replace'] as const)
        .filter((each) => each === 'keep' || file !== 'conf/userconfig.xml')
        .map((each) => (
          <Radio
            key={each}
            id={`${id}-${index}-${each}`}
            name={`${id}-${index}`}
            label={t(`resolution.${each}`)}
            description={t(`resolution.${each}Hint`)}
            isChecked={resolution === each}
            onChange={() =>
              onChange(
                conflicts.map((old) => (old.file === file ? { ...old, resolution: each } : old)),
              )
            }
          />
        ))}
    </FormGroup>
  ));
}
