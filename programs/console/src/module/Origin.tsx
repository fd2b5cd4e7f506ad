import { useTranslation } from 'react-i18next';

const PARTS = ['errd', 'userplug', 'heart', 'rfsplug', 'vipplug'] as const;

/** Who has written a log line or set a resource. The log itself has the names of SafeKit 8. */
export function Origin({ name }: { name: string }) {
  const { t } = useTranslation('module');
  const part = PARTS.find((each) => each === name);
  return <span title={name}>{part ? t(`origin.${part}`) : name}</span>;
}
