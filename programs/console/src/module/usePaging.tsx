import { Button } from '@patternfly/react-core';
import { useState } from 'react';
import { useTranslation } from 'react-i18next';

const PAGE_ROWS = 50;

/** The current page of a long list, and the buttons that turn it. */
export function usePaging<T>(rows: T[]) {
  const { t } = useTranslation('module');
  const [wanted, setFirst] = useState(0);
  const first = wanted < rows.length ? wanted : 0;
  const last = Math.min(rows.length, first + PAGE_ROWS);
  const pager = rows.length > PAGE_ROWS && (
    <div className="sk-module-row">
      <span role="status">{t('paging.range', { first: first + 1, last, total: rows.length })}</span>
      <Button
        variant="link"
        isAriaDisabled={first === 0}
        onClick={() => setFirst(first - PAGE_ROWS)}
      >
        {t('paging.previous')}
      </Button>
      <Button variant="link" isAriaDisabled={last === rows.length} onClick={() => setFirst(last)}>
        {t('paging.next')}
      </Button>
    </div>
  );
  return { page: rows.slice(first, last), pager };
}
