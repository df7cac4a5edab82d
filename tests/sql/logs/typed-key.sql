CREATE TABLE stock (city VARCHAR(20), day DATE, at DATETIME, delta SMALLINT, price DECIMAL(8,2) NOT NULL, note CHAR(6), PRIMARY KEY (city, day, at, delta));
