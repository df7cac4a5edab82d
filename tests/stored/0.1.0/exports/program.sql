-- http://127.0.0.1:35781/#1/own?drop=bank:refund-reply:shop&about=refunded-at-most-once&lang=en&picture=steps&model=1&digest=6c0c9863&code=eNplkr1qHDEQx3s9xSAX2YXNQdIEjhz5OhtC4BqnSXXMrWbvxO1KG0mLfRiDu1SGNCGQJk3KgF_A-GlsY1d-BY92l_WZm0ISg2bmP78ZKeUnNIDgKLgNn0VjFLDHOkUOwpHO6R3c_zi_u_h1ffmHHzf_zu_Pzm7_X938_P1w-VdKKcQefPBrmKJBWFBhHUG-QrPUZglhRRB0RbYJI3G4P5vOv-x_gwnU6LBKDrD0lALswYE-HnP5xlMb0pZ_4eHzFNC3Hq2oqm0gk29gTRshRF6i93C4snUys4rSsQA2RQVUqE3iqSx6XzSWBRgCJwmgDTjWR8nrrQ_RmMFzR7SS1JLcqG5CIjtAXmYgW4kv3_DzRPqAgeQYJPo1KXma7iRZoFmPuuiE5U-GcNAFDFyIcUBj9PeGknQ3CQ-pceaZm45z4o6-doh3xdfMaGD1kUVss-q74XGoxuGiJIYWYuGBZK84sswi9i1e0dd35Eeo2rY4UngeSNb2m_XoOH87pTTrFPA9xYAL9JT0CSYnpzH2PZZHuPHiqTSpOYZ5ZX2YW5MzlU4Ar93M9kuq_fC3W9i4k0-4WIRJtvD7FN5O4JV4BOin6kMz
-- Can a retry refund an order twice? 重试会重复退款吗？
-- Violated: No order is refunded twice
-- SQL cannot express these faults. The script has the statements that reached the database:
-- * Drop “refund response” from bank to shop
-- For PostgreSQL, in an empty database. Send each step on its own connection, in this order. If one waits, go on with the next.

-- Connections: setup
CREATE TABLE refunds (id TEXT COLLATE "C" PRIMARY KEY, state TEXT COLLATE "C");

-- Connections: shop
SET default_transaction_isolation = 'READ COMMITTED';
-- Use the indexes, as for a large table.
SET enable_seqscan = off;
SET enable_bitmapscan = off;

-- Step 1: shop
INSERT INTO refunds (id, state) VALUES ('order-7', 'asked') ON CONFLICT (id) DO UPDATE SET state = 'asked';
-- => OK

-- Step 2: shop
INSERT INTO refunds (id, state) VALUES ('order-7', 'asked') ON CONFLICT (id) DO UPDATE SET state = 'asked';
-- => OK

-- Step 3: setup
SELECT * FROM refunds ORDER BY id;
-- => ('order-7', 'asked')
