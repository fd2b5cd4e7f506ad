---
safekit_nodes: "{{ groups['safekit'] | default([]) }}"
safekit_node_name: "{{ inventory_hostname_short }}"
safekit_repository_url: ""
safekit_repository_key: ""
safekit_version: present
safekit_open_firewall: false
safekit_allow_restart: false
safekit_allow_switchover: false
safekit_modules: []
safekit_web_users: []
safekit_notifications: []
