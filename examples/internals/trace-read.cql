-- Three reads of one flushed row: through the partition index, the key cache and the row cache.
USE shop;
CREATE TABLE t (k int PRIMARY KEY);
INSERT INTO t (k) VALUES (7);
FLUSH
TRACING ON
SELECT * FROM t WHERE k = 7;
ALTER TABLE t WITH caching = {'keys': 'ALL', 'rows_per_partition': 'ALL'};
SELECT * FROM t WHERE k = 7;
SELECT * FROM t WHERE k = 7;
