-- A new node indexes the rows that it receives, and a query reads only the matching partition.
CREATE KEYSPACE cafe WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 3};
USE cafe;
CREATE TABLE orders (who text PRIMARY KEY, what text);
INSERT INTO orders (who, what) VALUES ('alice', 'tea');
INSERT INTO orders (who, what) VALUES ('bob', 'coffee');
INSERT INTO orders (who, what) VALUES ('carol', 'milk');
CREATE INDEX ON orders (what);
BOOTSTRAP n3
ASK n3
TRACING ON
SELECT * FROM orders WHERE what = 'tea';
