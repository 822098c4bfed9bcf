# Patches and reboots the hosts of the inventory group "cluster", one at a time. See docs/maintenance.md.
# Inventory names must match the member names. Set ROLLCALL_URL and ROLLCALL_TOKEN in the environment.
# Local tasks must not use sudo, which drops both. Unlike the keyword "become", the variable
# ansible_become also overrides the inventory.
- name: Rolling maintenance
  hosts: cluster
  gather_facts: false
  serial: 1
  vars:
    rollcall: rollcall
    rollcall_options: '' # for example, --cluster prod
    member_tasks: patch-and-reboot.yaml
  tasks:
    - name: Start the run
      ansible.builtin.command: >-
        {{ rollcall }} maintenance start {{ rollcall_options }}
        --members {{ ansible_play_hosts_all | join(',') | quote }} --wait-for continue
      delegate_to: localhost
      vars: { ansible_become: false }
      when: inventory_hostname == ansible_play_hosts_all | first
      tags: start

    # The play has one pass per host, but Rollcall decides which member each pass works on.
    - name: Wait until a member is evacuated
      ansible.builtin.command: '{{ rollcall }} maintenance wait {{ rollcall_options }}'
      delegate_to: localhost
      vars: { ansible_become: false }
      register: ready
      changed_when: false
      failed_when: ready.rc not in [0, 3] # 3: no member is left

    - name: Maintain the member
      when: ready.rc == 0
      block:
        - name: Patch and reboot
          ansible.builtin.include_tasks:
            file: '{{ member_tasks }}'
            apply:
              delegate_to: '{{ ready.stdout }}'

        - name: Let Rollcall restore the member
          ansible.builtin.command: >-
            {{ rollcall }} maintenance continue {{ rollcall_options }} {{ ready.stdout | quote }}
          delegate_to: localhost
          vars: { ansible_become: false }
          register: continued
          until: continued.rc == 0 # Rollcall may still be starting on the rebooted member
          retries: 60
          delay: 10

    - name: Wait until the run is done
      ansible.builtin.command: '{{ rollcall }} maintenance wait {{ rollcall_options }}'
      delegate_to: localhost
      vars: { ansible_become: false }
      when: inventory_hostname == ansible_play_hosts_all | last
      register: finished
      changed_when: false
      failed_when: finished.rc != 3
