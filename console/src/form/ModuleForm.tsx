import type { Schema } from '../api/types';
import { Output } from '../ui/Output';

interface Props {
  text: string;
  onChange: (text: string) => void;
  findings: readonly Schema<'ConfigFinding'>[];
}

export function ModuleForm({ text }: Props) {
  return <Output text={text} />;
}
