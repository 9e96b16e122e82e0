-- column1 is the name of the supercolumn, and column2 is the name of the subcolumn.
UPDATE shop.carts SET value = 0x02 WHERE key = 0x01 AND column1 IN (10, 9, 7) AND column2 IN ('tea', 'rice');
DELETE FROM shop.carts WHERE key = 0x01 AND column1 = 7;
SELECT * FROM shop.carts;
