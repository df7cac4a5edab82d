CREATE TABLE orders (id INT PRIMARY KEY AUTO_INCREMENT, no INT, KEY idx_no (no));
INSERT INTO orders (no) VALUES (10), (20);
-- session Alice
BEGIN;
SELECT * FROM orders WHERE no = 13 FOR UPDATE;
INSERT INTO orders (no) VALUES (13);
COMMIT;
-- session Bob
BEGIN;
SELECT * FROM orders WHERE no = 17 FOR UPDATE;
INSERT INTO orders (no) VALUES (17);
COMMIT;
