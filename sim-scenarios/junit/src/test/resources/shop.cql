-- A production schema; it names its own keyspace and datacenters.
CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'dc1': 3, 'dc2': 1};
USE shop;
SOURCE 'orders.cql'
