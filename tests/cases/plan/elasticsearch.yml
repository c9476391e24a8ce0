# As it is shipped, the configuration has only comments.
#cluster.name: my-application
