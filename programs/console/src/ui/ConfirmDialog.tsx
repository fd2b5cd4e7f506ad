import {
  Button,
  Form,
  FormGroup,
  Modal,
  ModalBody,
  ModalFooter,
  ModalHeader,
  TextInput,
} from '@patternfly/react-core';
import { useMutation } from '@tanstack/react-query';
import { type ReactNode, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { Command } from './Command';
import { ErrorAlert } from './ErrorAlert';
import './ui.css';

interface Props {
  title: string;
  /** The text of the button, which names the action and the node. */
  confirm: string;
  /** What will stop and which data could be lost, and any form fields. */
  children: ReactNode;
  /** The equivalent command, and the node on which to run it. */
  command?: { text: string; node?: string };
  isDangerous?: boolean;
  /** A name that the user must type first. Only for actions that can lose data. */
  typeToConfirm?: string;
  isDisabled?: boolean;
  isWide?: boolean;
  /** The button leads to a further step in this dialog. */
  staysOpen?: boolean;
  /** The dialog shows a result, so there is nothing left to cancel. */
  isDone?: boolean;
  /** The dialog closes when this succeeds, and shows the error when it fails. */
  run: () => Promise<unknown>;
  onClose: () => void;
}

/** The body of a long dialog scrolls, while its buttons stay in view. */
function reveal(element: HTMLElement | null) {
  element?.scrollIntoView({ block: 'nearest' });
}

export function ConfirmDialog(props: Props) {
  const { command, typeToConfirm, onClose } = props;
  const { t } = useTranslation();
  const id = useId();
  const [typed, setTyped] = useState('');
  // The second click of a double click can arrive before the button is drawn as disabled.
  const isRunning = useRef(false);
  const action = useMutation({
    mutationFn: props.run,
    onSettled: () => {
      isRunning.current = false;
    },
  });
  const isDangerous = props.isDangerous || typeToConfirm !== undefined;
  const isConfirmed = typeToConfirm === undefined || typed.trim() === typeToConfirm;
  const isDisabled = props.isDisabled || action.isPending || !isConfirmed;
  return (
    <Modal
      className="sk-confirm"
      isOpen
      variant={props.isWide ? 'medium' : 'small'}
      onClose={onClose}
      aria-labelledby={`${id}-title`}
    >
      <ModalHeader
        title={props.title}
        labelId={`${id}-title`}
        titleIconVariant={isDangerous ? 'warning' : undefined}
      />
      <ModalBody>
        <Form
          id={id}
          onSubmit={(event) => {
            event.preventDefault();
            if (isDisabled || isRunning.current) return;
            isRunning.current = true;
            action.mutate(undefined, props.staysOpen ? {} : { onSuccess: onClose });
          }}
        >
          {props.children}
          {command && (
            <div>
              <p className="sk-subtle">
                {command.node ? t('commandOn', { node: command.node }) : t('command')}
              </p>
              <Command text={command.text} />
            </div>
          )}
          {typeToConfirm !== undefined && (
            <FormGroup label={t('typeToConfirm', { name: typeToConfirm })} fieldId={`${id}-name`}>
              <TextInput
                id={`${id}-name`}
                autoComplete="off"
                value={typed}
                onChange={(_, value) => setTyped(value)}
              />
            </FormGroup>
          )}
          {action.error && (
            <div ref={reveal}>
              <ErrorAlert error={action.error} />
            </div>
          )}
        </Form>
      </ModalBody>
      <ModalFooter>
        <Button
          type="submit"
          form={id}
          variant={isDangerous ? 'danger' : 'primary'}
          isDisabled={isDisabled}
          isLoading={action.isPending}
        >
          {props.confirm}
        </Button>
        <Button variant="link" onClick={onClose}>
          {action.isPending || props.isDone ? t('close') : t('cancel')}
        </Button>
      </ModalFooter>
    </Modal>
  );
}
