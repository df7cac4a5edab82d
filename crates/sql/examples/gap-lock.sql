-- Check that an order is new, then insert it. | 先确认订单不存在，再插入。
CREATE TABLE orders (
  id INT PRIMARY KEY AUTO_INCREMENT,
  no INT NOT NULL,
  KEY idx_no (no)
) ENGINE=InnoDB;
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
