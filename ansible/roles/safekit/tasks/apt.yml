---
- name: Add the apt repository
  ansible.builtin.copy:
    dest: "{{ item.path }}"
    content: "{{ item.text | trim }}\n"
    mode: "0644"
  loop:
    - path: /etc/apt/keyrings/safekit.asc
      text: "{{ safekit_repository_key }}"
    - path: /etc/apt/sources.list.d/safekit.list
      text: deb [signed-by=/etc/apt/keyrings/safekit.asc] {{ __safekit_url }}/apt stable main
  loop_control:
    label: "{{ item.path }}"
  when: safekit_repository_url | length > 0
  register: __safekit_repository

- name: Install with apt
  when:
    - not (ansible_check_mode and __safekit_repository is changed)
    - safekit_version != 'present' or not __safekit_node.installed
  block:
    - name: Refresh the package lists
      ansible.builtin.apt:
        update_cache: true
      check_mode: false
      changed_when: false

    - name: Install SafeKit
      ansible.builtin.apt:
        name: "safekit{{ '=' ~ safekit_version if __safekit_pinned else '' }}"
        state: "{{ __safekit_state }}"
      register: __safekit_package
