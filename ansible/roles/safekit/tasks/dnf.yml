---
- name: Add the dnf repository
  when: safekit_repository_url | length > 0
  block:
    - name: Copy the key of the repository
      ansible.builtin.copy:
        dest: /etc/pki/rpm-gpg/RPM-GPG-KEY-safekit
        content: "{{ safekit_repository_key | trim }}\n"
        mode: "0644"

    - name: Define the repository
      ansible.builtin.yum_repository:
        name: safekit
        description: SafeKit
        baseurl: "{{ __safekit_url }}/rpm"
        gpgkey: file:///etc/pki/rpm-gpg/RPM-GPG-KEY-safekit
        gpgcheck: true
        repo_gpgcheck: true
      register: __safekit_repository

- name: Install SafeKit
  ansible.builtin.dnf:
    name: "safekit{{ '-' ~ safekit_version if __safekit_pinned else '' }}"
    state: "{{ __safekit_state }}"
    update_cache: true
  when:
    - not (ansible_check_mode and __safekit_repository is changed)
    - safekit_version != 'present' or not __safekit_node.installed
  register: __safekit_package
