---
- name: Set up the modules # noqa: run-once[task]
  safekit.cluster.module:
    definition: "{{ safekit_modules[__safekit_index] | combine(__safekit_module.resolved, recursive=true) }}"
    allow_restart: "{{ safekit_allow_restart }}"
  delegate_to: "{{ __safekit_module.host }}"
  run_once: true
  any_errors_fatal: true
