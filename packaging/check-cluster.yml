# Runs `seglens check` on every broker and fetches the results; see `seglens explain cluster`.
#
#   ansible-playbook -i INVENTORY packaging/check-cluster.yml -e seglens_log_dirs=/data/1,/data/2
#   seglens report --from seglens-results/*.jsonl
#
#   seglens_log_dirs    The broker's log.dirs: absolute paths, as a list or comma-separated. Required.
#   seglens_logs        The broker's logs or their folder, which the check reads too: absolute paths, as a list or
#                       comma-separated.
#   seglens_options     A list of options for check, such as ["--release", "3.9"].
#   seglens_program     The local static program; set it per group for arm64 hosts. Default: build/static/bin/seglens
#   seglens_hosts       The host pattern. Default: all
#   seglens_results     The local directory for results. Files of hosts outside this run stay there.
#                       Default: seglens-results
#   seglens_remote_dir  A directory on the hosts that is not mounted noexec. Default: /var/tmp
- name: Check the log directories of Kafka brokers
  hosts: "{{ seglens_hosts | default('all') }}"
  gather_facts: false
  vars:
    start_dir: "{{ lookup('env', 'PWD') }}"
    result_file: "{{ [start_dir, seglens_results | default('seglens-results') | expanduser, inventory_hostname ~ '.jsonl'] | path_join }}"
    program: "{{ [start_dir, seglens_program | default(playbook_dir ~ '/../build/static/bin/seglens') | expanduser] | path_join }}"
    log_dirs: "{{ seglens_log_dirs.split(',') | map('trim') | list if seglens_log_dirs is string else seglens_log_dirs }}"
    logs: "{{ (seglens_logs | default('')).split(',') | map('trim') | select | list if seglens_logs | default('') is string else seglens_logs }}"
  tasks:
    - name: Make sure that a lost host leaves neither a gap nor an old result
      delegate_to: localhost
      vars: &unprivileged
        ansible_become: false
      block:
        - name: Create the results directory
          ansible.builtin.file:
            path: "{{ result_file | dirname }}"
            state: directory
          run_once: true

        - name: Mark the host as not checked
          ansible.builtin.copy:
            dest: "{{ result_file }}"
            content:
              error: The host was unreachable, or its check did not finish.

    - name: Check the host
      block:
        - name: Create a temporary directory
          ansible.builtin.tempfile:
            state: directory
            path: "{{ seglens_remote_dir | default('/var/tmp') }}"
            prefix: seglens.
          register: work

        - name: Copy the program
          ansible.builtin.copy:
            src: "{{ program }}"
            dest: "{{ work.path }}/seglens"
            mode: "0700"

        - name: Run the check at low CPU and I/O priority
          ansible.builtin.shell:
            chdir: "{{ work.path }}"
            # Without ionice, the kernel derives the I/O priority from the nice value.
            cmd: >-
              ionice -c 3 -p $$ 2>/dev/null;
              exec nice -n 19 ./seglens check --jsonl --threads 1
              {{ (seglens_options | default([]) + log_dirs + logs) | map('quote') | join(' ') }} >result.jsonl
          register: check
          changed_when: false
          failed_when: check.rc not in [0, 1, 3] # findings and unreadable files are part of the result

        - name: Fetch the result
          ansible.builtin.fetch:
            src: "{{ work.path }}/result.jsonl"
            dest: "{{ result_file }}"
            flat: true
      rescue:
        - name: Record why the check failed
          delegate_to: localhost
          vars: *unprivileged
          ansible.builtin.copy:
            dest: "{{ result_file }}"
            content:
              error: "The check failed: {{ (ansible_failed_result.stderr | default(ansible_failed_result.msg, true)).splitlines() | first }}"
      always:
        - name: Remove the temporary directory
          ansible.builtin.file:
            path: "{{ work.path }}"
            state: absent
          when: work.path is defined
