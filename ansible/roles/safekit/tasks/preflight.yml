---
- name: Reject invalid variables
  ansible.builtin.fail:
    msg: "{{ __safekit_invalid | join(' ') }}"
  when: __safekit_invalid | length > 0

- name: Require all nodes
  ansible.builtin.fail:
    msg: >-
      Nothing was changed, because the active hosts of the play differ from safekit_nodes
      (by default the group safekit) in: {{ __safekit_absent | sort | join(', ') }}.
      Bring back any node that is unreachable or has failed, and run the play on the whole cluster, without --limit or serial.
  when: __safekit_absent | length > 0

- name: Reject misspelled variables
  ansible.builtin.fail:
    msg: "Unknown variables: {{ __safekit_unknown | join(', ') }}. The role has: {{ __safekit_options | join(', ') }}."
  when: __safekit_unknown | length > 0

- name: Require the key of the repository
  ansible.builtin.fail:
    msg: safekit_repository_url needs safekit_repository_key, which is the text of safekit.asc.
  when: safekit_repository_url | length > 0 and 'BEGIN PGP PUBLIC KEY BLOCK' not in safekit_repository_key

- name: Find the package manager
  ansible.builtin.setup:
    gather_subset: [min]
  when: ansible_facts.pkg_mgr is not defined

- name: Inspect the nodes
  safekit.cluster.node_info:
    host: "{{ inventory_hostname }}"
    name: "{{ safekit_node_name }}"
    addresses: "{{ safekit_addresses }}"
  register: __safekit_node

- name: Plan the run # noqa: run-once[task]
  ansible.builtin.set_fact:
    __safekit_plan: >-
      {{ safekit_nodes | map('extract', hostvars, '__safekit_node') | list
      | safekit.cluster.plan(safekit_modules, safekit_allow_restart | bool) }}
  run_once: true

- name: Require a safe plan # noqa: run-once[task]
  ansible.builtin.fail:
    msg: "Nothing was changed. {{ __safekit_plan.errors | join(' ') }}"
  when: __safekit_plan.errors | length > 0
  run_once: true
