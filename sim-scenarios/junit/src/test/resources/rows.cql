INSERT INTO orders (who, at, what) VALUES ('alice', 1, 'tea; green') // no semicolon
