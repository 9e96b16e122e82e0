CREATE TABLE orders (customer text PRIMARY KEY, item text);
