# The tasks that rolling-maintenance.yaml runs on each evacuated member, for Debian and Ubuntu.
# Hold the LXD or Incus packages first (apt-mark hold): an upgraded member blocks until all are upgraded.
- name: Upgrade the packages
  ansible.builtin.apt:
    update_cache: true
    upgrade: dist
  become: true

- name: Reboot
  ansible.builtin.reboot:
    reboot_timeout: 1800
  become: true
