-- One INSERT with tracing, on a table that both nodes store.
USE shop;
CREATE TABLE t (k int PRIMARY KEY);
CONSISTENCY ALL
TRACING ON
INSERT INTO t (k) VALUES (7);
