---
- name: Give the nodes of mirrors and farms full access # noqa: run-once[task]
  safekit.cluster.trust:
    nodes: "{{ __safekit_module.resolved.nodes | difference(__safekit_trusted) }}"
  vars:
    # In check mode, the task for an earlier module has only predicted its change.
    __safekit_trusted: >-
      {{ __safekit_plan.modules[:__safekit_index] | rejectattr('name', 'in', __safekit_light)
         | map(attribute='resolved.nodes') | flatten if ansible_check_mode else [] }}
    __safekit_light: "{{ safekit_modules | selectattr('mode', 'defined') | selectattr('mode', 'eq', 'light') | map(attribute='name') | list }}"
  when: safekit_modules[__safekit_index].mode | default('mirror') != 'light'
  delegate_to: "{{ __safekit_plan.coordinator }}"
  run_once: true
  any_errors_fatal: true

- name: Set up the modules # noqa: run-once[task]
  safekit.cluster.module:
    definition: "{{ safekit_modules[__safekit_index] | combine(__safekit_module.resolved, recursive=true) }}"
    allow_restart: "{{ safekit_allow_restart }}"
  delegate_to: "{{ __safekit_module.host }}"
  run_once: true
  any_errors_fatal: true
