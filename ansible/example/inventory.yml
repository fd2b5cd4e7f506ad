---
safekit:
  hosts:
    node1: { ansible_host: 10.1.0.1 }
    node2: { ansible_host: 10.1.0.2 }
    node3: { ansible_host: 10.1.0.3 }
  vars:
    safekit_addresses:
      default: "{{ ansible_host }}"
