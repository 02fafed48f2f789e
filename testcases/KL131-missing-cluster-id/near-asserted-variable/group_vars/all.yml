cluster: ""
