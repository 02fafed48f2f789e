Configuration: {}
