---
- name: Set up SafeKit
  any_errors_fatal: true
  block:
    - name: Check the play and the nodes
      ansible.builtin.import_tasks: preflight.yml

    - name: Install the package
      ansible.builtin.include_tasks:
        file: "{{ 'apt' if ansible_facts.pkg_mgr == 'apt' else 'dnf' }}.yml"

    - name: Install restic for backups
      ansible.builtin.package:
        name: restic
      when: inventory_hostname in __safekit_plan.backup_hosts

    - name: Install btrfs-progs for replicas
      ansible.builtin.package:
        name: btrfs-progs
      when: inventory_hostname in __safekit_plan.replica_hosts

    # The package only recommends them, which a host may ignore.
    - name: Install the file system tools for histories
      ansible.builtin.package:
        name: "{{ 'btrfs-progs' if ansible_facts.pkg_mgr == 'apt' else 'xfsprogs' }}"
      when: inventory_hostname in __safekit_plan.history_hosts

    - name: Install the tools for whole servers and Docker engines
      ansible.builtin.package:
        name: "{{ __safekit_plan.import_packages[inventory_hostname] }}"
      when: __safekit_plan.import_packages[inventory_hostname] | length > 0

    - name: Open the firewall
      ansible.builtin.command:
        cmd: /opt/safekit/private/bin/firewallcfg open
        creates: /var/safekit/firewall/open
      when: safekit_open_firewall | bool

    - name: Configure the cluster
      ansible.builtin.import_tasks: configure.yml
      run_once: true # noqa: run-once[task]
