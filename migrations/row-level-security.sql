-- Row-level security for reads on behalf of one customer, on PostgreSQL. Apply it as the owner of the tables, after each upgrade:
-- it can be applied repeatedly, and finds the tables automatically. docs/how-to/operate.md#several-processes says what it is for.
--
-- The service runs as the owner, which policies do not restrict. Members of umpire_customer read like this:
--   BEGIN; SET LOCAL ROLE umpire_customer; SET LOCAL umpire.customer_id = '…'; SELECT …; COMMIT;
DO $$
DECLARE
  of_customer text := 'customer_id = current_setting(''umpire.customer_id'', true)';
  found record;
BEGIN
  IF NOT EXISTS (SELECT FROM pg_roles WHERE rolname = 'umpire_customer') THEN
    CREATE ROLE umpire_customer NOLOGIN;
  END IF;
  EXECUTE format('GRANT USAGE ON SCHEMA %I TO umpire_customer', current_schema());
  -- Waiting for one table while holding others could deadlock with the running service. So this releases all of them and starts again.
  FOR attempt IN 1..600 LOOP
    BEGIN
      FOR found IN
        -- A row either names its customer or is filtered through its parent row, under the policy of the parent table.
        SELECT c.table_name::text AS name, of_customer AS condition FROM information_schema.columns c
          WHERE c.table_schema = current_schema() AND c.column_name = 'customer_id' AND c.table_name NOT IN ('webhooks', 'onboardings')
        UNION ALL VALUES
          -- A webhook that the provider has created is not the customer's, even if it is about that customer.
          ('webhooks', of_customer || ' AND NOT may_be_inside'),
          ('onboardings', of_customer || ' AND by_customer'),
          ('customers', 'id = current_setting(''umpire.customer_id'', true)'),
          ('job_steps', 'EXISTS (SELECT FROM jobs j WHERE j.id = job_id)'),
          ('job_events', 'EXISTS (SELECT FROM jobs j WHERE j.id = job_id)'),
          ('deliveries', 'EXISTS (SELECT FROM webhooks w WHERE w.id = target_id) OR EXISTS (SELECT FROM mail_recipients m WHERE m.id = target_id)'),
          ('delivery_attempts', 'EXISTS (SELECT FROM deliveries d WHERE d.id = delivery_id)')
      LOOP
        EXECUTE format('LOCK TABLE %I NOWAIT', found.name);
        EXECUTE format('ALTER TABLE %I ENABLE ROW LEVEL SECURITY', found.name);
        EXECUTE format('DROP POLICY IF EXISTS of_customer ON %I', found.name);
        EXECUTE format('CREATE POLICY of_customer ON %I FOR SELECT TO umpire_customer USING (%s)', found.name, found.condition);
        EXECUTE format('GRANT SELECT ON %I TO umpire_customer', found.name);
      END LOOP;
      RETURN;
    EXCEPTION WHEN lock_not_available THEN
      PERFORM pg_sleep(0.1);
    END;
  END LOOP;
  RAISE EXCEPTION 'A table was in use for a minute, and nothing was changed. Stop Umpire and apply this again.';
END $$;
