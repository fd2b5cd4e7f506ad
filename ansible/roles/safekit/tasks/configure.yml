---
- name: Create the cluster
  safekit.cluster.first_node:
    lans: "{{ __safekit_plan.lans }}"
  delegate_to: "{{ __safekit_plan.coordinator }}"
  when: __safekit_plan.new_cluster

- name: Invite the new nodes
  ansible.builtin.command: safekit cluster invite -o json
  delegate_to: "{{ item.host }}"
  loop: "{{ __safekit_plan.joining }}"
  register: __safekit_invitations
  changed_when: false
  no_log: true

# No loop runs over secrets, because Ansible prints the items.
- name: Add the new nodes
  safekit.cluster.join:
    name: "{{ item.name }}"
    address: "{{ item.address }}"
    code: "{{ omit if ansible_check_mode else (__safekit_invitations.results[__safekit_index].stdout | from_json).code }}"
  delegate_to: "{{ __safekit_plan.coordinator }}"
  loop: "{{ __safekit_plan.joining }}"
  loop_control:
    index_var: __safekit_index
    label: "{{ item.host }}"

- name: Upgrade one node at a time
  safekit.cluster.upgrade:
    new_package: "{{ __safekit_plan.members | map('extract', hostvars, '__safekit_package') | select('changed') | list | length > 0 }}"
    allow_switchover: "{{ safekit_allow_switchover }}"
    allow_restart: "{{ safekit_allow_restart }}"
  delegate_to: "{{ __safekit_plan.coordinator }}"
  when: not __safekit_plan.new_cluster

# Unlike a loop on the task itself, this ends at the first module that fails.
- name: Go through the modules
  ansible.builtin.include_tasks: module.yml
  loop: "{{ __safekit_plan.modules }}"
  loop_control:
    index_var: __safekit_index
    loop_var: __safekit_module
    label: "{{ __safekit_module.name }}"

- name: Set up the web users
  safekit.cluster.web_users:
    users: "{{ safekit_web_users }}"
  delegate_to: "{{ __safekit_plan.coordinator }}"
  when: safekit_web_users | length > 0

- name: Set up the notifications
  safekit.cluster.notifications:
    targets: "{{ safekit_notifications }}"
  delegate_to: "{{ __safekit_plan.coordinator }}"
  when: safekit_notifications | length > 0
