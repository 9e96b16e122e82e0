-- An index is built for the rows that exist, and a query on it reads only the matching partition.
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
USE shop;
CREATE TABLE orders (who text PRIMARY KEY, what text);
INSERT INTO orders (who, what) VALUES ('alice', 'tea');
INSERT INTO orders (who, what) VALUES ('bob', 'coffee');
INSERT INTO orders (who, what) VALUES ('carol', 'milk');
CREATE INDEX ON orders (what);
ADVANCE 1s
TRACING ON
SELECT * FROM orders WHERE what = 'tea';
