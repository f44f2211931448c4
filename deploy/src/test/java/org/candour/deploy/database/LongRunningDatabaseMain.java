package org.candour.deploy.database;

import java.nio.file.Path;
import org.candour.deploy.settings.DataDirectory;

/**
 * A main class that starts the database, prints where its server is and runs until it is killed.
 */
final class LongRunningDatabaseMain {
  private LongRunningDatabaseMain() {}

  public static void main(String[] arguments) throws Exception {
    EmbeddedDatabase database =
        EmbeddedDatabase.start(TestMariaDb.PROGRAMS, DataDirectory.acquire(Path.of(arguments[0])));
    System.out.println(database.owner().url());
    System.out.println(database.owner().password());
    Thread.currentThread().join();
  }
}
