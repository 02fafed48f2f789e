description: We used to run ansible-playbook site.yml -e id=3 for each host.
