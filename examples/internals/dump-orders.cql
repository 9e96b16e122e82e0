-- One row with an int key, a clustering column and a map, for ringsim dump.
CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
CREATE TABLE shop.orders (id int, line int, amount int, prices map<text, decimal>, PRIMARY KEY (id, line));
UPDATE shop.orders USING TIMESTAMP 1 SET amount = 7, prices['tea'] = 1.50 WHERE id = 42 AND line = 1;
