-- An insert of a duplicate waits for a shared lock. | 插入遇到重复键时，会等待共享锁。
CREATE TABLE coupons (id INT PRIMARY KEY);
INSERT INTO coupons VALUES (1), (9);

-- session Alice
BEGIN;
INSERT INTO coupons VALUES (5);
ROLLBACK;

-- session Bob
INSERT INTO coupons VALUES (5);

-- session Carol
INSERT INTO coupons VALUES (5);
