CREATE TABLE stock (shop BIGINT, sku VARCHAR(40), total INT NOT NULL, PRIMARY KEY (shop, sku));
