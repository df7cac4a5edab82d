-- 库存：the nightly batch takes the rows in the other order
CREATE TABLE stock (id INT PRIMARY KEY, units INT);
INSERT INTO stock VALUES (1, 9), (2, 9);
-- session Web
BEGIN;
UPDATE stock SET units = units - 1 WHERE id = 1;
UPDATE stock SET units = units - 1 WHERE id = 2;
COMMIT;
-- session Batch
BEGIN;
UPDATE stock SET units = units + 5 WHERE id = 2;
UPDATE stock SET units = units + 5 WHERE id = 1;
COMMIT;
