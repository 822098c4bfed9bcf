# The tasks that rolling-maintenance.yaml runs on each evacuated member, for Debian and Ubuntu.
# The reboot stops any instance that still runs on the member. For IncusOS, see docs/maintenance.md.
# Hold LXD or Incus on every member first, because an upgraded member blocks until all are upgraded:
#   snap:     sudo snap refresh --hold lxd
#   packages: sudo apt-mark hold lxd, or sudo apt-mark hold incus incus-base
- name: Upgrade the packages
  ansible.builtin.apt:
    update_cache: true
    upgrade: dist
  become: true

# Another member may have failed during the upgrade. Keep this task directly before the reboot.
- name: Check that the member is still ready
  ansible.builtin.command: '{{ rollcall }} maintenance wait {{ rollcall_options }} {{ ready.stdout | quote }}'
  delegate_to: localhost
  vars: { ansible_become: false }
  changed_when: false

- name: Reboot
  ansible.builtin.reboot:
    reboot_timeout: 1800
  become: true
