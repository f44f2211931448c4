package org.candour.deploy.browser;

import org.candour.deploy.launch.DatabaseClient;

/**
 * Counts the transactions of a running service, using the database's own counters of ended
 * transactions.
 */
record TransactionCounter(DatabaseClient database) {
  private static final String QUESTION =
      "select sum(variable_value) from information_schema.global_status"
          + " where variable_name in ('COM_COMMIT', 'COM_ROLLBACK')";

  long during(Runnable work) {
    long before = ended();
    work.run();
    return ended() - before;
  }

  private long ended() {
    return (long) Double.parseDouble(database.query(QUESTION));
  }
}
