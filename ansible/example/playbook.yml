---
- name: Make PostgreSQL highly available
  hosts: safekit
  become: true
  vars:
    safekit_repository_url: https://packages.example.org/safekit # A placeholder
    safekit_repository_key: "{{ lookup('file', 'safekit.asc') }}"
    safekit_modules:
      - name: db
        template: postgresql.safe
        nodes: [node1, node2]
        arbiter: { name: node3 }
        virtual_ip: 10.1.0.126
        answers: { PORT: 5432 }
        initial:
          source: node1 # Its database replaces that of node2.
          allow_restart: true # PostgreSQL restarts once, under SafeKit's control.
          answers: { DATABASE: shop }
          password: "{{ vault_shop_password }}"
    safekit_web_users:
      - { name: admin, role: Admin, password: "{{ vault_admin_password }}" }
  pre_tasks:
    - name: Install PostgreSQL
      ansible.builtin.package:
        name: postgresql
      when: inventory_hostname != 'node3'
  roles:
    - safekit.cluster.safekit
