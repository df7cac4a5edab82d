-- A doctor may leave if another is on call. | 只要还有别人值班，医生就可以请假。
CREATE TABLE doctors (id INT PRIMARY KEY, on_call BOOLEAN);
INSERT INTO doctors VALUES (1, true), (2, true);

-- session Alice
BEGIN;
SELECT count(*) AS n FROM doctors WHERE on_call \gset
UPDATE doctors SET on_call = false WHERE id = 1 AND :n > 1;
COMMIT;

-- session Bob
BEGIN;
SELECT count(*) AS n FROM doctors WHERE on_call \gset
UPDATE doctors SET on_call = false WHERE id = 2 AND :n > 1;
COMMIT;

-- assert one-on-call
SELECT count(*) >= 1 FROM doctors WHERE on_call;
